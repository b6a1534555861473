package io.clusterrecovery.k8s.internal.cleaning;

import io.clusterrecovery.Change;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import io.clusterrecovery.k8s.internal.nodes.LostNode;
import io.clusterrecovery.k8s.internal.nodes.LostNode.State;
import java.util.List;
import java.util.stream.Stream;

/** Node objects of hosts that were declared lost: workloads still seem to run on them. */
final class StaleNodes implements ClusterCheck<List<LostNode>> {
  @Override
  public String name() {
    return "stale-nodes";
  }

  @Override
  public List<LostNode> observe(KubeApi api, CleanSettings settings) {
    return settings.lost().keySet().stream().map(name -> LostNode.read(api, name)).toList();
  }

  @Override
  public Diagnosis judge(List<LostNode> facts, CleanSettings settings) {
    List<String> alive = in(State.ALIVE, facts, settings).map(LostNode::name).toList();
    if (!alive.isEmpty()) {
      return Diagnosis.alive("nodes of hosts that were declared lost are alive", alive);
    }
    return Diagnosis.curableIfAny(
        "no Node object of a lost host",
        "%s Node objects of lost hosts",
        in(State.STALE, facts, settings).map(StaleNodes::remedy).toList());
  }

  private static Stream<LostNode> in(State state, List<LostNode> all, CleanSettings settings) {
    return all.stream().filter(node -> node.state(settings.restoredAt()) == state);
  }

  private static Remedy remedy(LostNode node) {
    String name = node.name();
    Change change =
        Change.of(
                "delete-node/" + name,
                "delete the Node object " + name,
                name,
                "belongs to a lost host",
                "deleted")
            .withoutUndo();
    return new Remedy(change, node.deletion());
  }
}
