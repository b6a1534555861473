package io.clusterrecovery.etcd.internal.restore;

import static io.clusterrecovery.internal.shared.Labeled.labelOf;

import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.internal.host.EtcdProcesses;
import io.clusterrecovery.internal.shared.Concurrently;
import io.clusterrecovery.internal.shared.HostLogin;
import io.clusterrecovery.internal.shared.ReadOnlyWork;
import java.net.URI;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Looks for a running etcd by logging in to hosts that should be off. Only this look finds one if
 * the survivor is cut off and this machine has no route to etcd. Silence proves nothing.
 */
final class ReturnedHosts {
  /** The survivor tries the ports of these hosts for just as long, so no start is delayed. */
  private static final Duration LOGIN_LIMIT = Duration.ofSeconds(3);

  private ReturnedHosts() {}

  /**
   * Begins to ask all hosts, and does not wait.
   *
   * @return gives the keys of the hosts on which an etcd serves the port of that peer URL, and
   *     throws if a host lets the SDK in but cannot be searched
   */
  static <K> Supplier<List<K>> begin(Map<K, RemoteHost> hosts, URI peerUrl) {
    Map<K, Supplier<Boolean>> begun = new LinkedHashMap<>();
    hosts.forEach(
        (key, host) ->
            begun.put(
                key, Concurrently.supply(() -> ReadOnlyWork.run(() -> runsEtcd(host, peerUrl)))));
    return () ->
        begun.entrySet().stream()
            .filter(one -> one.getValue().get())
            .map(Map.Entry::getKey)
            .toList();
  }

  private static boolean runsEtcd(RemoteHost host, URI peerUrl) {
    if (HostLogin.attempt(host, LOGIN_LIMIT, () -> false).isPresent()) {
      return false;
    }
    EtcdProcesses found = EtcdProcesses.at(host, Optional.empty());
    Optional<Refusal> failure = found.refusalIfFailed(labelOf(host));
    if (failure.isPresent()) {
      throw new RefusedException(failure.get(), null);
    }
    return found.showsAny() && found.mayUse(peerUrl);
  }
}
