package io.clusterrecovery.site;

import io.clusterrecovery.LostMastersRecoveryBuilder;
import io.clusterrecovery.Master;
import io.clusterrecovery.RecoveryPart;
import io.clusterrecovery.etcd.EtcdBackup;
import io.clusterrecovery.etcd.RestoreResult;
import io.clusterrecovery.internal.shared.PlanNotes;
import io.clusterrecovery.site.internal.remedy.PlanCheck;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.stream.Stream;

/**
 * The steps that save a recovered cluster: a backup if the site can take one, and a snapshot if it
 * has a folder for those.
 */
record FreshBackup(RecoverySite site, SiteSettings settings) {
  private static final String BACKUP = RecoveryPart.BACKUP.title();
  private static final String SNAPSHOT = "keep a fresh snapshot";

  void addTo(LostMastersRecoveryBuilder<RestoreResult> recovery, boolean restored) {
    Optional<ClusterDescription> cluster = settings.layout().description();
    cluster
        .flatMap(described -> described.site().snapshotFolderWarning())
        .ifPresent(
            warning ->
                recovery.check(
                    new PlanCheck(
                        "check the folder for snapshots", "", plan -> plan.warn(warning))));
    Optional<BackupFinder> taking =
        cluster.flatMap(
            described ->
                ServiceLoader.load(BackupFinder.class)
                    .findFirst()
                    .filter(finder -> finder.canTake(described)));
    if (taking.isEmpty()) {
      // A recovery on empty hosts has a task of its own.
      if (restored
          && settings.layout().first().isEmpty()
          && cluster
              .filter(described -> described.settings().section("backup").keys().contains("store"))
              .isPresent()) {
        recovery.check(
            new PlanCheck(
                "look for the signing key",
                "",
                plan ->
                    plan.remains(
                        "Run 'recover backup take' where the site's signing key is. This run cannot sign a backup, so it takes none.")));
      }
      // Journals and fingerprints have this step by the part's title.
      settings
          .backups()
          .ifPresent(
              folder ->
                  recovery
                      .backup(found -> snapshot(folder))
                      .describe(BACKUP, "save a snapshot in " + folder)
                      .check(
                          new PlanCheck(
                              "choose between backup and snapshot",
                              folder.toString(),
                              plan -> plan.note(PlanNotes.SHOWN_AS.of(BACKUP, SNAPSHOT)))));
      return;
    }
    // A store that is down must not fail a recovery.
    recovery
        .optionallyAfter(
            RecoveryPart.BACKUP,
            BACKUP,
            found ->
                taking
                    .get()
                    .taker(recovered(cluster.orElseThrow(), found.masters(), restored), restored)
                    .orElseThrow())
        .needs(BACKUP, RecoveryPart.GROWTH)
        .describe(BACKUP, "write an encrypted backup to the site's store");
    settings
        .backups()
        .ifPresent(
            folder ->
                recovery
                    .after(RecoveryPart.BACKUP, SNAPSHOT, found -> snapshot(folder))
                    .needs(SNAPSHOT, RecoveryPart.GROWTH)
                    .describe(SNAPSHOT, "save a snapshot in " + folder));
  }

  private EtcdBackup snapshot(Path folder) {
    return settings.platform().completeSnapshot(EtcdBackup.of(settings.etcd(), folder), site);
  }

  /**
   * {@return the cluster with its present hosts, the survivor first} It shares the connections of
   * the described one.
   */
  private ClusterDescription recovered(
      ClusterDescription cluster, List<Master> fresh, boolean restored) {
    Stream<Master> left =
        cluster.hosts().stream()
            .map(ClusterHost::master)
            .filter(old -> !site.deadHosts().all().contains(old))
            // A silent host may have left long ago. If etcd lists it, the backup names that gap.
            .filter(
                old ->
                    restored
                        || Stream.of(
                                settings.layout().staying(),
                                settings.layout().rejoining(),
                                settings.layout().apiHosts())
                            .anyMatch(part -> part.contains(old)))
            .filter(
                old ->
                    !settings.lost().contains(old) && !settings.layout().retired().contains(old));
    Map<String, ClusterHost> hosts = new LinkedHashMap<>();
    Stream.of(Stream.of(settings.survivor()), fresh.stream(), left)
        .flatMap(some -> some)
        .forEach(
            master ->
                hosts.putIfAbsent(
                    master.name(),
                    cluster
                        .connections()
                        .described(master)
                        .orElseGet(() -> newHost(cluster, master))));
    return cluster.withHosts(List.copyOf(hosts.values()));
  }

  private ClusterHost newHost(ClusterDescription cluster, Master master) {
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
