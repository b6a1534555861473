package io.clusterrecovery.testkit.memory.internal.etcd;

import io.clusterrecovery.Refusal;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.site.internal.shared.BackupFinder;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The store of a {@link StorySite}. A backup there is a plain snapshot. Other sites have no store.
 */
public final class ModelBackups implements BackupFinder {

  /** For the service loader. */
  public ModelBackups() {}

  /** {@return the backups by their names, the newest first} */
  private static Map<String, StorySite.Saved> stored(ClusterDescription cluster) {
    Map<String, StorySite.Saved> stored = new LinkedHashMap<>();
    if (cluster.platform() instanceof ModelSite site && site.world instanceof World world) {
      Stream.of(
              world.backup.map(one -> Map.entry("backup", one)),
              world.neighbour.backup.map(one -> Map.entry(Neighbour.BACKUP, one)))
          .flatMap(Optional::stream)
          .sorted(
              Map.Entry.comparingByValue(Comparator.comparing(StorySite.Saved::time).reversed()))
          .forEach(one -> stored.put(one.getKey(), one.getValue()));
    }
    return stored;
  }

  private static Stream<Found> list(ClusterDescription cluster) {
    return stored(cluster).entrySet().stream()
        .map(one ->
            new Found(
                one.getKey(),
                one.getValue().time(),
                one.getValue().content().revision(),
                "The store has a backup.",
                false));
  }

  private boolean isOwn(ClusterDescription cluster, Found backup) {
    return cluster
        .ownBackups(() -> list(cluster).map(one -> locateMembers(cluster, one)).toList())
        .test(locateMembers(cluster, backup));
  }

  @Override
  public Optional<Found> newest(ClusterDescription cluster) {
    return list(cluster)
        .filter(one -> isOwn(cluster, one))
        .findFirst()
        .or(() -> newestIfForeign(cluster));
  }

  @Override
  public Optional<Found> newestIfForeign(ClusterDescription cluster) {
    return list(cluster).findFirst().filter(one -> !isOwn(cluster, one));
  }

  @Override
  public Map<String, String> members(ClusterDescription cluster, Found backup) {
    return locateMembers(cluster, backup).stream()
        .collect(Collectors.toMap(EtcdMember::id, EtcdMember::name));
  }

  @Override
  public List<EtcdMember> locateMembers(ClusterDescription cluster, Found backup) {
    return Objects.requireNonNull(stored(cluster).get(backup.name())).content().members();
  }

  @Override
  public Optional<Refusal> loss(ClusterDescription cluster, Found newest) {
    return Optional.empty();
  }
}
