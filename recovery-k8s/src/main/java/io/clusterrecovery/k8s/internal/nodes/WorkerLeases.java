package io.clusterrecovery.k8s.internal.nodes;

import io.clusterrecovery.internal.shared.text.ShortList;
import io.clusterrecovery.k8s.internal.api.ApiFailure;
import io.clusterrecovery.k8s.internal.api.JsonDocument;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Compares the Nodes' leases with the newest of them, so that this machine's clock does not count.
 */
public final class WorkerLeases {
  private static final int NAMED = 3;

  private WorkerLeases() {}

  /** {@return the names of these workers whose leases have run out} Reads one page of leases. */
  public static Optional<String> findSilent(KubeApi api, Set<String> workers, String most) {
    Map<String, LeaderLock> leases = new TreeMap<>();
    ApiFailure.unless(
            404,
            () ->
                JsonDocument.objects(
                    api.get(LeaderLock.NODE_LEASES, "limit", most).body(), "items"))
        .orElse(List.of())
        .forEach(lease -> leases.put(JsonDocument.name(lease), LeaderLock.ofLease(lease)));
    Instant newest =
        leases.values().stream()
            .flatMap(lease -> lease.renewed().stream())
            .max(Comparator.naturalOrder())
            .orElse(Instant.MIN);
    leases.keySet().retainAll(workers);
    leases
        .values()
        .removeIf(lease ->
            lease.renewed().filter(time -> time.plus(lease.lasts()).isBefore(newest)).isEmpty());
    return leases.isEmpty()
        ? Optional.empty()
        : Optional.of(ShortList.of(List.copyOf(leases.keySet()), NAMED));
  }
}
