package io.clusterrecovery.etcd.internal.diagnosis;

import io.clusterrecovery.etcd.internal.client.EtcdClient;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Finds members of one history whose keys differ: pure functions of what was seen. */
final class DifferingKeys {
  private DifferingKeys() {}

  /**
   * {@return the members of one cluster, by their content} Without hashes, etcd's alarm CORRUPT
   * tells which members differ from the leader.
   */
  static List<List<MemberObservation>> sides(List<MemberObservation> looks) {
    List<MemberObservation> serving =
        looks.stream()
            .filter(MemberObservation::quorum)
            .filter(look -> !look.answersOnlyDirectly())
            .toList();
    List<EtcdClient.KeyHash> hashes =
        serving.stream().flatMap(look -> look.hash().stream()).toList();
    if (hashes.stream().distinct().count() > 1) {
      return grouped(serving, MemberObservation::hash);
    }
    List<String> corrupt = corrupt(looks);
    return grouped(
        looks.stream().filter(look -> serving.contains(look) || isIn(corrupt, look)).toList(),
        look -> isIn(corrupt, look));
  }

  /** {@return the alarms CORRUPT that the serving members list} */
  static List<String> corrupt(List<MemberObservation> looks) {
    return looks.stream()
        .filter(MemberObservation::quorum)
        .flatMap(look -> look.progress().alarms().stream())
        .filter(alarm -> alarm.startsWith("CORRUPT"))
        .distinct()
        .toList();
  }

  private static boolean isIn(List<String> alarms, MemberObservation look) {
    return look.id()
        .filter(id -> alarms.stream().anyMatch(alarm -> alarm.endsWith(" " + id)))
        .isPresent();
  }

  private static List<List<MemberObservation>> grouped(
      List<MemberObservation> looks, Function<MemberObservation, Object> key) {
    return List.copyOf(
        looks.stream()
            .collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()))
            .values());
  }
}
