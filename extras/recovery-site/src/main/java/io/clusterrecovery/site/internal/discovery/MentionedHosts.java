package io.clusterrecovery.site.internal.discovery;

import static io.clusterrecovery.internal.shared.threads.Concurrently.join;
import static io.clusterrecovery.internal.shared.threads.Concurrently.start;

import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.internal.shared.host.FailedObservation;
import io.clusterrecovery.internal.shared.host.HostLogin;
import io.clusterrecovery.internal.shared.host.PortProbe;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import io.clusterrecovery.site.internal.cluster.HostAccess;
import io.clusterrecovery.site.internal.cluster.NamedLogin;
import io.clusterrecovery.site.internal.cluster.SshRoute;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Asks the hosts that a {@link ClusterDiscovery} has heard of, which may well be off.
 *
 * @param seed the first host, which tries the SSH ports of the others
 * @param target what SSH calls the first host
 * @param user the user of all logins with its {@code @}, or empty
 */
record MentionedHosts(RemoteHost seed, String target, String user, HostAccess access) {
  /** Other hosts only add to what the first one says, so only one that is on gets more time. */
  private static final Duration LOGIN_LIMIT = Duration.ofSeconds(4);

  /**
   * Another host.
   *
   * @param target what SSH calls it
   * @param address its address in the cluster's network; empty if that is unknown
   * @param name see {@link SshRoute#name}
   */
  record Other(String target, String address, Optional<String> name) {}

  /**
   * Another host's answer, or the failure to get one.
   *
   * @param missed whether the host is on, and could not be asked
   */
  record Reply<T>(
      Other from, Optional<T> answer, Optional<FailedObservation> failure, boolean missed) {}

  /** Asks all of them at the same time. */
  <T> List<Reply<T>> askAll(List<Other> others, Function<RemoteHost, Optional<T>> question) {
    return Concurrently.map(others, other -> ask(other, question));
  }

  private <T> Reply<T> ask(Other other, Function<RemoteHost, Optional<T>> question) {
    RemoteHost plain = open(other.target());
    Optional<RemoteHost> byName = other.name().map(this::open);
    RemoteHost host =
        byName.isEmpty()
            ? plain
            : new NamedLogin(
                plain.name(), other.name().orElseThrow(), byName.get(), other.address(), plain);
    CompletableFuture<Boolean> on =
        start(() ->
            !other.address().isEmpty() && PortProbe.findsSsh(seed, host, List.of(other.address())));
    try {
      // A firewall can block SSH between the masters.
      Optional<FailedObservation> failure =
          HostLogin.attempt(host, LOGIN_LIMIT, () -> join(on) || HostLogin.isOpenFromHere(host));
      return failure.isEmpty()
          ? new Reply<>(other, question.apply(host), failure, false)
          : new Reply<>(other, Optional.empty(), failure, failure.get().isOn(() -> join(on)));
    } catch (RecoveryException e) {
      return new Reply<>(other, Optional.empty(), Optional.of(FailedObservation.of(e)), true);
    } finally {
      release(other.target(), plain);
      byName.ifPresent(opened -> release(other.name().orElseThrow(), opened));
    }
  }

  private RemoteHost open(String called) {
    return called.equals(target) ? seed : access.open(user + called, true);
  }

  private void release(String called, RemoteHost host) {
    if (!host.equals(seed) && !host.equals(access.own().apply(user + called))) {
      access.release(host);
    }
  }
}
