package io.clusterrecovery.internal.shared.host;

import io.clusterrecovery.Code;
import io.clusterrecovery.Command;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import io.clusterrecovery.internal.shared.threads.Questions;
import io.clusterrecovery.internal.shared.threads.TimeOuts;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/** Tries whether a command can be run on a host as root. */
public final class HostLogin {
  private static final Duration FIRST_COMMAND = Duration.ofSeconds(5);

  private HostLogin() {}

  /** {@return how long the login may take at a host that is known to be on} */
  public static Duration slowLimit(RemoteHost host) {
    return host.connectLimit().plus(FIRST_COMMAND);
  }

  /** {@return the failure; empty if the login works} Has only the limits of the host. */
  public static Optional<FailedObservation> attempt(RemoteHost host) {
    try {
      HostCommands.runChecked(host, "the test of the login", Command.of("true").asRoot());
      return Optional.empty();
    } catch (RecoveryException e) {
      if (e.code() == Code.INTERRUPTED) {
        throw e;
      }
      return Optional.of(FailedObservation.of(e));
    }
  }

  /**
   * {@return the failure, if the host's port was silent and still is} That spares the wait for
   * another login.
   *
   * @param limit how long the port must have been silent
   */
  public static Optional<FailedObservation> findSilence(RemoteHost host, Duration limit) {
    return PortWatch.current().staysSilent(Lookout.HERE, portsOf(host), limit)
        ? Optional.of(FailedObservation.silent(host))
        : Optional.empty();
  }

  /**
   * Starts an attempt at a host that may well be off. Without a prompt answer, its port is watched.
   */
  public static CompletableFuture<Optional<FailedObservation>> start(RemoteHost host) {
    CompletableFuture<Optional<FailedObservation>> login = Concurrently.start(() -> attempt(host));
    PortWatch.current()
        .beginUnless(
            login.thenApply(failure ->
                failure.filter(why -> why.reach() == FailedObservation.Reach.SILENT).isEmpty()),
            Lookout.HERE,
            portsOf(host));
    return login;
  }

  /** Likewise, after {@link #findSilence}. */
  public static CompletableFuture<Optional<FailedObservation>> startUnlessSilent(RemoteHost host) {
    return Concurrently.start(
        () -> findSilence(host, PortProbe.SILENCE).or(() -> Concurrently.join(start(host))));
  }

  /** {@return whether the port of the host's login takes a connection from this machine} */
  public static boolean isOpenFromHere(RemoteHost host) {
    List<PortProbe.Place> ports = portsOf(host);
    return !ports.isEmpty()
        && Lookout.HERE.tryPorts(ports, 1).outcomes().containsValue(Lookout.Outcome.OPEN);
  }

  private static List<PortProbe.Place> portsOf(RemoteHost host) {
    return host.loginAddresses().stream()
        .map(address -> new PortProbe.Place(address.getHostString(), address.getPort()))
        .toList();
  }

  /**
   * {@return the failure; empty if the login works} For a host that may well be off.
   *
   * @param isOn called at the limit; a host that is on gets {@link #slowLimit} more
   */
  public static Optional<FailedObservation> attempt(
      RemoteHost host, Duration limit, BooleanSupplier isOn) {
    Optional<FailedObservation> silence = findSilence(host, limit);
    if (silence.isPresent()) {
      return silence;
    }
    CompletableFuture<Optional<FailedObservation>> login = start(host);
    Optional<FailedObservation> first = await(login, limit);
    return login.isDone() || isOn.getAsBoolean() ? await(login, slowLimit(host)) : first;
  }

  /** {@return the result of a login, or that it is still under way at the limit} */
  public static Optional<FailedObservation> await(
      CompletableFuture<Optional<FailedObservation>> login, Duration limit) {
    Questions.await(login, limit);
    if (!login.isDone()) {
      TimeOuts.report();
    }
    return login.isDone() ? Concurrently.join(login) : Optional.of(FailedObservation.underWay());
  }
}
