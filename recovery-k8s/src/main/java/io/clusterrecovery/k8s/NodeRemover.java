package io.clusterrecovery.k8s;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.internal.shared.plan.FinishedWork;
import io.clusterrecovery.k8s.internal.api.ApiCalls;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import io.clusterrecovery.k8s.internal.api.ServerTime;
import io.clusterrecovery.k8s.internal.cleaning.NodeRemoval;
import io.clusterrecovery.k8s.internal.nodes.LostNode;
import io.kubernetes.client.openapi.ApiClient;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Deletes the nodes of lost masters, and their pods in {@code kube-system}.
 *
 * <p>It judges a node as {@link ClusterCleaner} does. A node that is younger than the restore
 * belongs to a new master of the same name, and stays. If the kubelet of a lost node still reports,
 * the step refuses. Each deletion applies only to the object that was judged.
 *
 * <p>The client needs the permissions in {@code docs/permissions/node-remover-role.yaml}. Immutable
 * and thread-safe; safe to run again. The result has the names of the nodes that were removed.
 */
public final class NodeRemover implements RecoveryStep<List<String>> {
  private final KubeApi api;
  private final List<String> names;
  private final Instant restoredAt;

  private NodeRemover(KubeApi api, List<String> names, Instant restoredAt) {
    this.api = api;
    this.names = names;
    this.restoredAt = restoredAt;
  }

  /**
   * {@return a step that deletes these nodes}
   *
   * @param client the client for the API; it is not changed or closed
   * @param names the names of the lost nodes
   * @param restoredAt when the restore was verified, by this machine's clock
   */
  public static NodeRemover of(ApiClient client, List<String> names, Instant restoredAt) {
    return new NodeRemover(
        KubeApi.of(requireNonNull(client, "client")),
        List.copyOf(names),
        requireNonNull(restoredAt, "restoredAt"));
  }

  /**
   * {@return when the kubelet of a node has last renewed its lease or its status} Changes nothing.
   *
   * @throws RecoveryException if the API cannot be used
   */
  public static Optional<Instant> lastReport(ApiClient client, String node) {
    KubeApi api = KubeApi.of(requireNonNull(client, "client"));
    return new ApiCalls(api, RunContext.standalone())
        .read("read the lease of " + node, () -> LostNode.readAsAllowed(api, node).lastReport());
  }

  @Override
  public String operation() {
    return "delete lost nodes";
  }

  @Override
  public Prepared<List<String>> prepare(RunContext run) {
    Instant restored = byServersClock(run);
    Plan.Builder plan = Plan.of(operation(), String.join(", ", names));
    List<NodeRemoval> removals = new ArrayList<>();
    for (String name : names) {
      NodeRemoval removal = new NodeRemoval(api, name, restored);
      if (removal.plan(run, plan)) {
        removals.add(removal);
      }
    }
    return new Prepared<>(
        FinishedWork.allow(plan.build()),
        acting -> {
          removals.forEach(removal -> removal.carryOut(acting.at("Kubernetes")));
          return removals.stream().map(NodeRemoval::name).toList();
        });
  }

  private Instant byServersClock(RunContext run) {
    ServerTime time = new ApiCalls(api, run).askTime();
    return restoredAt.plus(time.ahead(run.clock()));
  }

  @Override
  public String toString() {
    return operation() + " " + names;
  }
}
