package io.clusterrecovery.k8s.internal.cleaning;

import io.clusterrecovery.ApiServerLease;
import io.clusterrecovery.k8s.internal.api.JsonDocument;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import java.util.List;
import java.util.stream.Stream;

/** Addresses of lost hosts behind the service {@code kubernetes}: a part of all calls fails. */
final class ApiEndpoints implements ClusterCheck<ApiEndpoints.Seen> {
  private static final String ENDPOINTS = "/api/v1/namespaces/default/endpoints/kubernetes";

  /**
   * The service's addresses, and those with a lease in etcd; none of the latter without a store.
   */
  record Seen(List<String> addresses, List<String> leased) {}

  @Override
  public String name() {
    return "api-endpoints";
  }

  @Override
  public Seen observe(KubeApi api, CleanSettings settings) {
    List<String> addresses = readAddresses(api);
    boolean lost = addresses.stream().anyMatch(ip -> settings.lostAddress(ip).isPresent());
    return new Seen(
        addresses,
        lost
            ? settings.store().stream()
                .flatMap(store -> store.apiServers().stream())
                .map(ApiServerLease::address)
                .toList()
            : List.of());
  }

  private static List<String> readAddresses(KubeApi api) {
    return api.find(ENDPOINTS).stream()
        .flatMap(reply -> JsonDocument.objects(reply.body(), "subsets").stream())
        .flatMap(subset ->
            Stream.concat(
                JsonDocument.objects(subset, "addresses").stream(),
                JsonDocument.objects(subset, "notReadyAddresses").stream()))
        .map(address -> JsonDocument.text(address, "ip"))
        .toList();
  }

  @Override
  public Diagnosis judge(Seen seen, CleanSettings settings) {
    List<String> facts = seen.addresses();
    List<String> dead =
        facts.stream()
            .flatMap(ip -> settings.lostAddress(ip).map(host -> ip + " of " + host).stream())
            .toList();
    if (facts.isEmpty()) {
      return Diagnosis.troubled(
          "the service kubernetes has no address",
          "check that an API server is running",
          List.of());
    }
    if (dead.isEmpty()) {
      return Diagnosis.well("the service kubernetes leads to " + String.join(", ", facts));
    }
    // An API server that renews its lease sets the service to the leased addresses, every ten
    // seconds (pkg/controlplane/reconcilers/lease.go in Kubernetes).
    if (!seen.leased().isEmpty()
        && seen.leased().stream().allMatch(ip -> settings.lostAddress(ip).isEmpty())) {
      return Diagnosis.well(
          "the service kubernetes is about to drop the addresses without a lease: "
              + String.join(", ", dead));
    }
    return Diagnosis.troubled(
        "the service kubernetes still has the addresses of lost hosts: " + String.join(", ", dead),
        "an API server removes these addresses when their keys in etcd expire (below"
            + " /registry/masterleases); if they stay, delete these keys",
        facts);
  }
}
