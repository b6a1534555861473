package io.clusterrecovery.site.internal.recovery;

import io.clusterrecovery.LostMastersRecoveryBuilder;
import io.clusterrecovery.Master;
import io.clusterrecovery.RecoveryPart;
import io.clusterrecovery.etcd.EtcdBackup;
import io.clusterrecovery.etcd.RestoreResult;
import io.clusterrecovery.internal.shared.plan.PlanEntry.ShownAs;
import io.clusterrecovery.site.ClusterHost;
import io.clusterrecovery.site.internal.cluster.Cluster;
import io.clusterrecovery.site.internal.cluster.PlanCheck;
import io.clusterrecovery.site.internal.shared.BackupFinder;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The steps that save a recovered cluster: a backup if the site can take one, and a snapshot if it
 * has a folder for those.
 */
record FreshBackup(Site site, SiteSettings settings) {
  private static final String BACKUP = RecoveryPart.BACKUP.title();
  private static final String SNAPSHOT = "keep a fresh snapshot";
  private static final String TAKE_LATER =
      "Run 'recover backup take' where the site's signing key is. This run cannot sign a backup, so it takes none.";

  void addTo(LostMastersRecoveryBuilder<RestoreResult> recovery, boolean restored) {
    Optional<Cluster> cluster = settings.layout().description();
    Optional<String> warning = cluster.flatMap(one -> one.document().snapshotFolderWarning());
    if (warning.isPresent()) {
      recovery.check(
          new PlanCheck("check the folder for snapshots", "", plan -> plan.warn(warning.get())));
    }
    Optional<BackupFinder> taker = cluster.flatMap(FreshBackup::findTaker);
    if (taker.isPresent()) {
      addBackup(recovery, taker.get(), cluster.orElseThrow(), restored);
      settings.backups().ifPresent(folder -> addSnapshotBesideBackup(recovery, folder));
      return;
    }
    // A recovery on empty hosts has a task of its own.
    if (restored
        && settings.layout().first().isEmpty()
        && cluster.isPresent()
        && hasStore(cluster.get())) {
      recovery.check(
          new PlanCheck("look for the signing key", "", plan -> plan.remains(TAKE_LATER)));
    }
    settings.backups().ifPresent(folder -> addOnlySnapshot(recovery, folder));
  }

  private static Optional<BackupFinder> findTaker(Cluster cluster) {
    return BackupFinder.findInstalled().filter(finder -> finder.canTake(cluster.description()));
  }

  private static boolean hasStore(Cluster cluster) {
    return cluster.settings().section("backup").keys().contains("store");
  }

  /** A store that is down must not fail a recovery. */
  private void addBackup(
      LostMastersRecoveryBuilder<RestoreResult> recovery,
      BackupFinder taker,
      Cluster cluster,
      boolean restored) {
    recovery
        .optionallyAfter(
            RecoveryPart.BACKUP,
            BACKUP,
            found ->
                taker
                    .taker(recovered(cluster, found.masters(), restored).description(), restored)
                    .orElseThrow())
        .needs(BACKUP, RecoveryPart.GROWTH)
        .describe(BACKUP, "write an encrypted backup to the site's store");
  }

  private void addSnapshotBesideBackup(
      LostMastersRecoveryBuilder<RestoreResult> recovery, Path folder) {
    recovery
        .after(RecoveryPart.BACKUP, SNAPSHOT, found -> snapshot(folder))
        .needs(SNAPSHOT, RecoveryPart.GROWTH)
        .describe(SNAPSHOT, "save a snapshot in " + folder);
  }

  /** Journals and fingerprints have this step by the part's title. */
  private void addOnlySnapshot(LostMastersRecoveryBuilder<RestoreResult> recovery, Path folder) {
    recovery
        .backup(found -> snapshot(folder))
        .describe(BACKUP, "save a snapshot in " + folder)
        .check(
            new PlanCheck(
                "choose between backup and snapshot",
                folder.toString(),
                plan -> plan.add(new ShownAs(BACKUP, SNAPSHOT))));
  }

  private EtcdBackup snapshot(Path folder) {
    return settings
        .platform()
        .completeSnapshot(EtcdBackup.of(settings.etcd(), folder), site.recoverySite());
  }

  /**
   * {@return the cluster with its present hosts, the survivor first} It shares the connections of
   * the described one.
   */
  private Cluster recovered(Cluster cluster, List<Master> fresh, boolean restored) {
    Stream<Master> left =
        cluster.hosts().stream()
            .map(ClusterHost::master)
            .filter(old -> !site.deadHosts().all().contains(old))
            // A silent host may have left long ago. If etcd lists it, the backup names that gap.
            .filter(old ->
                restored
                    || Stream.of(
                            settings.layout().staying(),
                            settings.layout().rejoining(),
                            settings.layout().apiHosts())
                        .anyMatch(part -> part.contains(old)))
            .filter(old ->
                !settings.lost().contains(old) && !settings.layout().retired().contains(old));
    Map<String, ClusterHost> hosts = new LinkedHashMap<>();
    Stream.of(Stream.of(settings.survivor()), fresh.stream(), left)
        .flatMap(some -> some)
        .forEach(master ->
            hosts.putIfAbsent(
                master.name(),
                cluster.connections().described(master).orElseGet(() -> newHost(cluster, master))));
    return cluster.withHosts(List.copyOf(hosts.values()));
  }

  private ClusterHost newHost(Cluster cluster, Master master) {
    return new ClusterHost(
        master,
        settings.memberName(master),
        settings.layout().stacked()
            ? EnumSet.allOf(ClusterHost.Role.class)
            : EnumSet.of(ClusterHost.Role.ETCD),
        cluster.connections().target(master),
        Optional.empty(),
        Optional.empty());
  }
}
