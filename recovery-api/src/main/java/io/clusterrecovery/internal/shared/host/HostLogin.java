package io.clusterrecovery.internal.shared.host;

import io.clusterrecovery.Code;
import io.clusterrecovery.Command;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import io.clusterrecovery.internal.shared.threads.Questions;
import io.clusterrecovery.internal.shared.threads.TimeOuts;
import java.time.Duration;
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
   * Likewise, for a host that may well be off.
   *
   * @param isOn called at the limit; a host that is on gets {@link #slowLimit} more
   */
  public static Optional<FailedObservation> attempt(
      RemoteHost host, Duration limit, BooleanSupplier isOn) {
    CompletableFuture<Optional<FailedObservation>> login = Concurrently.start(() -> attempt(host));
    Optional<FailedObservation> first = await(login, limit);
    return login.isDone() || isOn.getAsBoolean() ? await(login, slowLimit(host)) : first;
  }

  private static Optional<FailedObservation> await(
      CompletableFuture<Optional<FailedObservation>> login, Duration limit) {
    Questions.await(login, limit);
    if (!login.isDone()) {
      TimeOuts.report();
    }
    return login.isDone() ? Concurrently.join(login) : Optional.of(FailedObservation.underWay());
  }
}
