package io.clusterrecovery.k8s.internal.csr;

import java.util.Collection;
import java.util.List;

/**
 * The verdicts of one look.
 *
 * @param requests every request that was seen
 * @param nodes how far each expected node has come
 */
public record Judgement(List<JudgedCsr> requests, List<NodeProgress> nodes) {
  public Judgement {
    requests = List.copyOf(requests);
    nodes = List.copyOf(nodes);
  }

  List<NodeProgress> nodes(Collection<String> names) {
    return nodes.stream().filter(node -> names.contains(node.node())).toList();
  }
}
