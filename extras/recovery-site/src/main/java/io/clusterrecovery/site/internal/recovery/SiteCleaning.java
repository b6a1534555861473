package io.clusterrecovery.site.internal.recovery;

import io.clusterrecovery.Master;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.etcd.EtcdStore;
import io.clusterrecovery.internal.shared.plan.SettlingStep;
import io.clusterrecovery.internal.shared.plan.TaskSubject;
import io.clusterrecovery.k8s.CleanReport;
import io.clusterrecovery.k8s.ClusterCleaner;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/** Builds the steps that remove the leftovers of lost masters from Kubernetes. */
public record SiteCleaning(Site site, SiteSettings settings) {
  /** The cleaning makes all checks, so it also does the work of that optional step. */
  RecoveryStep<CleanReport> cleaner(ClusterCleaner.Builder leftovers, String optional) {
    return SettlingStep.of(
        leftovers.store(EtcdStore.of(settings.etcd())).build(),
        List.of(TaskSubject.OPTIONAL_STEP.of(optional)));
  }

  /**
   * Without this, the controllers wait until the locks of processes that have ended run out. These
   * are the first writes to the API, so webhooks that would reject them are suspended before.
   */
  RecoveryStep<CleanReport> locks(Instant restoredAt) {
    return RetryingStep.of(
        afterRestore(restoredAt, List.of())
            .only("blocking-webhooks", "dead-leaders", "leader-locks")
            .build());
  }

  ClusterCleaner.Builder afterRestore(Instant restoredAt, List<Master> joined) {
    return withoutTime(joined).restoredAt(restoredAt);
  }

  /** {@return the same, for a caller who finds the time of the restore} */
  public ClusterCleaner.Builder withoutTime(List<Master> joined) {
    ClusterCleaner.Builder cleaner = ofLost(joined).survivor(settings.apiHosts().get(0).name());
    // Only with kubeadm is the fence of a master sure to include its controllers.
    if (settings.joinsByKubeadm()) {
      site.deadHosts()
          .leaveOutOf(settings.layout().rejoining())
          .forEach(master -> cleaner.stopped(master.name()));
    }
    return cleaner;
  }

  ClusterCleaner.Builder leftovers(Instant restoredAt, List<Master> joined) {
    return ofLost(joined).restoredAt(restoredAt);
  }

  private ClusterCleaner.Builder ofLost(List<Master> joined) {
    ClusterCleaner.Builder cleaner = ClusterCleaner.on(settings.kubernetes());
    // A new master, or an empty host that became the survivor, may have a lost master's address.
    List<String> inUse =
        Stream.concat(Stream.of(settings.survivor()), joined.stream())
            .map(Master::address)
            .toList();
    lostNodesBesides(joined)
        .forEach(master ->
            cleaner.lost(
                master.name(),
                Stream.of(master.address())
                    .filter(address -> !inUse.contains(address))
                    .toArray(String[]::new)));
    return cleaner;
  }

  /** A reinstalled host with its old name and address can have taken its Node over. */
  private List<Master> lostNodesBesides(List<Master> joined) {
    return site.lostNodes().stream().filter(master -> !joined.contains(master)).toList();
  }

  String cleaningIntent() {
    List<Master> gone = lostNodesBesides(settings.masters().there());
    return (gone.isEmpty()
            ? ""
            : "delete the nodes and leases of %s, ".formatted(SiteRecovery.names(gone)))
        + "check the cluster, and restore suspended webhooks";
  }
}
