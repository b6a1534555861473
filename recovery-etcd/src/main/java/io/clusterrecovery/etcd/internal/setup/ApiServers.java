package io.clusterrecovery.etcd.internal.setup;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.internal.host.HostInventory;
import io.clusterrecovery.etcd.internal.host.PodManifest;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The API servers on a host: as they run, and as their unit or manifest would start them. An API
 * server without etcd ends again and again, so that its process may be missed.
 *
 * @param all running processes first
 * @param failure why a manifest with an API server's name is unreadable or invalid
 */
public record ApiServers(List<Invocation> all, Optional<String> failure) {
  /** Looks at a host, without changing anything. */
  public static ApiServers on(RemoteHost host) {
    return in(host, HostInventory.readPrograms(host));
  }

  public static ApiServers in(RemoteHost host, HostInventory inventory) {
    return new ApiServers(
        Invocation.find(inventory, ApiServers::isApiServer).stream()
            .map(server -> server.withSourcedFiles(host))
            .toList(),
        inventory.manifests().stream()
            .filter(file -> file.name().contains("apiserver"))
            .flatMap(file -> PodManifest.failureOf(file).stream())
            .findFirst());
  }

  /** {@return those that run; if none does, those that would start} */
  public List<Invocation> effective() {
    List<Invocation> running = all.stream().filter(Invocation::runs).toList();
    return running.isEmpty() ? all : running;
  }

  /** {@return the values that a flag has now, and at the next start} */
  public List<String> values(String flag) {
    return all.stream().flatMap(server -> Stream.ofNullable(server.flags().get(flag))).toList();
  }

  /** Early releases of OpenShift 4 put the revision behind the container's name. */
  private static boolean isApiServer(Invocation one) {
    return one.name().matches("kube-apiserver(-\\d+)?")
        || CachingProgram.of(one.command()).filter(CachingProgram.API_SERVER::equals).isPresent();
  }
}
