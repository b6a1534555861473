package io.clusterrecovery.site.internal.nodes;

import io.clusterrecovery.etcd.Advice;
import io.clusterrecovery.etcd.Cause;
import io.clusterrecovery.etcd.EtcdDiagnosis;
import io.clusterrecovery.etcd.Situation;
import io.clusterrecovery.internal.shared.text.SideBySide;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Adds the causes that only Kubernetes shows to a diagnosis of the hosts. Pure functions. */
public final class KubernetesCauses {
  private KubernetesCauses() {}

  /** {@return the diagnosis with these causes} They get advice only if nothing else does. */
  public static EtcdDiagnosis add(EtcdDiagnosis found, List<Cause> causes) {
    List<Advice> advice =
        causes.stream()
            .map(
                cause ->
                    new Advice(
                        Advice.Action.CURE,
                        cause.cure(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        cause.commands(),
                        cause.commands().isEmpty() ? Advice.Need.REPAIR : Advice.Need.NOTHING))
            .distinct()
            .toList();
    boolean split = causes.stream().anyMatch(cause -> cause.kind() == Cause.Kind.MEMBERS_DIFFER);
    return new EtcdDiagnosis(
        split ? Situation.TWO_CLUSTERS : found.situation(),
        split ? "The masters run separate clusters of etcd." : found.summary(),
        found.members(),
        Stream.concat(found.causes().stream(), causes.stream()).toList(),
        found.advice().isEmpty() ? advice : found.advice(),
        found.snapshot());
  }

  /**
   * {@return the cause, if two API servers have no value in common}
   *
   * @param values by host; none for a server that has not told
   */
  public static Optional<Cause> findDisjoint(
      Map<String, Set<String>> values, String evidence, String cure) {
    Map<String, Set<String>> told = new HashMap<>(values);
    told.values().removeIf(Set::isEmpty);
    if (told.values().stream()
        .noneMatch(
            one -> told.values().stream().anyMatch(other -> Collections.disjoint(one, other)))) {
      return Optional.empty();
    }
    SideBySide shown =
        SideBySide.of(
            told.entrySet().stream()
                .collect(
                    Collectors.toMap(
                        Map.Entry::getKey,
                        one -> String.join(" + ", new TreeSet<>(one.getValue())))));
    return Optional.of(
        new Cause(
            Cause.Kind.MASTERS_DIFFER,
            shown.oddHost(),
            "%s %s.".formatted(evidence, shown),
            cure,
            List.of()));
  }
}
