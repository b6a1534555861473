package io.clusterrecovery.site.internal.nodes;

import io.clusterrecovery.Master;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The Nodes of the masters, with the marks that {@code ControlPlane.readMarks} gives.
 *
 * @param newcomers the masters that have just joined. Only the others set the norm
 */
public record MasterNodes(Map<Master, Set<String>> marks, List<Master> newcomers) {
  public MasterNodes(Map<Master, Set<String>> marks) {
    this(marks, List.of());
  }

  /** {@return the Node with the master's name, or else with its address} */
  public Optional<Master> find(Master master) {
    return marks.keySet().stream()
        .filter(node -> MasterIdentity.of(master).hasNode(node.name(), node.addresses()))
        .max(Comparator.comparing(node -> node.name().equals(master.name())));
  }

  public boolean hasRole(Master master) {
    return of(master).stream().anyMatch(MasterNodes::isLabel);
  }

  /** {@return whether other Nodes have the role, and this master has no such Node} */
  public boolean lacksRole(Master master) {
    return !hasRole(master) && marks.keySet().stream().anyMatch(this::hasRole);
  }

  /** {@return the marks that all other masters have, and that this one lacks} */
  public List<String> lacking(Master master) {
    List<Set<String>> peers =
        marks.keySet().stream()
            .filter(node -> hasRole(node) && !find(master).equals(Optional.of(node)))
            .filter(node ->
                !hasRole(master)
                    || newcomers.stream().map(this::find).noneMatch(Optional.of(node)::equals))
            .map(this::of)
            .toList();
    return peers.stream()
        .flatMap(Set::stream)
        .filter(mark ->
            !of(master).contains(mark) && peers.stream().allMatch(peer -> peer.contains(mark)))
        .distinct()
        .sorted()
        .toList();
  }

  static boolean isLabel(String mark) {
    return mark.endsWith("=");
  }

  private Set<String> of(Master master) {
    return find(master).map(marks::get).orElse(Set.of());
  }
}
