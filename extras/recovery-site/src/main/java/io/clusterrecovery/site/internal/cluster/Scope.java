package io.clusterrecovery.site.internal.cluster;

import io.clusterrecovery.Master;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import io.clusterrecovery.site.ClusterHost;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The hosts that a command may judge and change, and the hints beside them.
 *
 * @param answering the visits to those hosts that have shown an etcd
 * @param unread a sentence for each question of the search that got no answer
 */
public record Scope(
    List<ClusterHost> hosts, List<Hint> hints, List<Visit> answering, List<String> unread) {
  /** The scope before any search. */
  Scope(List<ClusterHost> hosts) {
    this(hosts, List.of(), List.of(), List.of());
  }

  /** {@return the hint that has taken this master's address} */
  public Optional<Hint> hintAt(Master master) {
    return hints.stream()
        .filter(hint -> MasterIdentity.ofHost(List.of(hint.address())).hasAddress(master.address()))
        .findFirst();
  }

  /** {@return the hint that most likely is a master, unless all are known not to be} */
  public Optional<Hint> likeliest() {
    return hints.stream()
        .filter(hint -> hint.doubt() != Hint.Doubt.NONE)
        .min(Comparator.comparing(Hint::doubt));
  }

  /** {@return the addresses of the hints that are known to be another cluster's} */
  public List<String> foreignAddresses() {
    return hints.stream()
        .filter(hint -> hint.doubt() == Hint.Doubt.NONE)
        .map(Hint::address)
        .toList();
  }

  /** {@return the addresses of a source's members that other clusters have taken} */
  public List<String> reassignedAddresses() {
    return hints.stream()
        .filter(hint -> hint.data().displaces().isPresent())
        .map(Hint::address)
        .toList();
  }

  /** {@return the ids of the members that serve on hints which may be this cluster's} */
  public List<String> servingMembers() {
    return hints.stream()
        .filter(hint -> hint.doubt() != Hint.Doubt.NONE)
        .flatMap(hint -> hint.data().serving().stream())
        .toList();
  }

  /** {@return one text for the hints of each finding} */
  public List<String> warnings() {
    Map<String, List<String>> byFinding = new LinkedHashMap<>();
    hints.forEach(hint ->
        byFinding.computeIfAbsent(hint.finding(), any -> new ArrayList<>()).add(hint.toString()));
    return byFinding.entrySet().stream()
        .map(one ->
            "The SDK leaves %s alone. %s"
                .formatted(String.join(", ", one.getValue()), one.getKey()))
        .toList();
  }

  /** {@return the reason against a restore, if the cluster may live on outside this scope} */
  public Optional<Refusal> objection() {
    return likeliest().filter(hint -> hint.doubt() == Hint.Doubt.OPEN).map(Hint::objection);
  }
}
