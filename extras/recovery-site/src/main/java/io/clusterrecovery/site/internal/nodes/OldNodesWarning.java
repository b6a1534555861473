package io.clusterrecovery.site.internal.nodes;

import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.k8s.NodeRemover;
import io.kubernetes.client.openapi.ApiClient;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;

/**
 * Warns in the first plan of old nodes that have the names of new masters. It is no refusal,
 * because many clusters approve a kubelet's first request by themselves.
 *
 * @param names the new masters whose names no lost master has
 * @param deleted finds the old nodes that the run deletes
 */
public record OldNodesWarning(ApiClient client, List<String> names, Supplier<List<String>> deleted)
    implements RecoveryStep<Boolean> {
  /** A kubelet renews its lease every 10 s. A resumed run finds the new master's own lease. */
  public static final Duration SILENCE = Duration.ofSeconds(40);

  @Override
  public String operation() {
    return "look for old nodes";
  }

  @Override
  public Prepared<Boolean> prepare(RunContext run) {
    Plan.Builder plan = Plan.of(operation(), String.join(", ", names));
    Instant limit = run.clock().now().minus(SILENCE);
    try {
      List<String> own = deleted.get();
      for (String name : names) {
        if (own.contains(name)) {
          plan.warn("The SDK deletes the old node %s before its host joins.".formatted(name));
        } else if (NodeRemover.lastReport(client, name).filter(limit::isAfter).isPresent()) {
          plan.warn(
              "The cluster has an old node %1$s, so the SDK approves no client certificate for that name. Clusters of kubeadm usually approve it by themselves. Otherwise run 'kubectl delete node %1$s' first."
                  .formatted(name));
        }
      }
    } catch (RecoveryException e) {
      plan.note("not checked: " + e.found());
    }
    return new Prepared<>(plan.build(), acting -> true);
  }
}
