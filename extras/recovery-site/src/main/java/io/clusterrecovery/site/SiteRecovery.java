package io.clusterrecovery.site;

import io.clusterrecovery.LostMastersRecovery;
import io.clusterrecovery.LostMastersRecoveryBuilder;
import io.clusterrecovery.Master;
import io.clusterrecovery.Preflight;
import io.clusterrecovery.Recovered;
import io.clusterrecovery.RecoveryPart;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.EtcdBackup;
import io.clusterrecovery.etcd.EtcdStore;
import io.clusterrecovery.etcd.QuorumRestorer;
import io.clusterrecovery.etcd.QuorumRestorerBuilder;
import io.clusterrecovery.etcd.RestoreResult;
import io.clusterrecovery.k8s.CleanReport;
import io.clusterrecovery.k8s.ClusterCleaner;
import io.clusterrecovery.k8s.ControlPlane;
import io.clusterrecovery.k8s.CsrApprover;
import io.clusterrecovery.k8s.EndpointCheck;
import io.clusterrecovery.k8s.ReleaseCheck;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Puts the recovery of a site together from the operations of the SDK. */
record SiteRecovery(RecoverySite site, SiteSettings settings) {

  LostMastersRecoveryBuilder<RestoreResult> builder() {
    LostMastersRecoveryBuilder<RestoreResult> recovery =
        LostMastersRecovery.restoring(restorer())
            .survivors(settings.survivor())
            .lost(settings.lost().toArray(Master[]::new))
            .order(settings.order())
            .check(Preflight.of(hostsThere()).build())
            .check(endpoint(settings.masters().there(), List.of()))
            .beforeRelease(
                ReleaseCheck.on(settings.kubernetes(), lostNames().toArray(String[]::new)))
            .after(RecoveryPart.RESTORE, "free locks of dead leaders", found -> locks(at(found)))
            .api(found -> api(at(found)))
            .nodes(this::nodes)
            .cleaning(found -> cleaner(at(found)));
    settings.masters().addTo(recovery);
    settings.dns().ifPresent(dns -> recovery.dns(dns, settings.names().toArray(String[]::new)));
    settings.balancer().ifPresent(recovery::balancer);
    settings
        .backups()
        .ifPresent(folder -> recovery.backup(found -> EtcdBackup.of(settings.etcd(), folder)));
    settings.platform().addRenewal(recovery, site);
    if (settings.masters().any()) {
      recovery.approval(found -> approver(found.masters(), at(found)));
      settings.platform().addGrowth(recovery, site);
    }
    // Last, so that DNS and load balancer are corrected, and the backup is kept in any case.
    return recovery.after(
        RecoveryPart.BACKUP,
        "try the cluster's endpoint",
        found -> endpoint(found.masters(), found.masters()));
  }

  QuorumRestorer restorer() {
    Master survivor = settings.survivor();
    SitePlatform platform = settings.platform();
    QuorumRestorerBuilder restorer =
        QuorumRestorer.on(site.host(survivor))
            .etcd(settings.etcd())
            .member(platform.memberName(survivor.name()), settings.peerUrl(survivor))
            .lost(lostNames().stream().map(platform::memberName).toArray(String[]::new))
            .method(platform.restoreMethod(site));
    settings.lost().forEach(m -> restorer.memberAt(platform.memberName(m.name()), m));
    for (Master lost : settings.lost()) {
      site.lostHost(lost)
          .ifPresent(host -> restorer.lostHost(platform.memberName(lost.name()), host));
    }
    settings
        .remaining()
        .forEach(m -> restorer.memberHost(platform.memberName(m.name()), site.host(m)));
    settings.witnesses().forEach(witness -> restorer.witness(host -> witness.of(host, survivor)));
    if (settings.witnessRequired()) {
      restorer.requireWitness();
    }
    settings.backups().ifPresent(restorer::safetySnapshotsIn);
    settings.restoring().accept(restorer);
    return restorer.build();
  }

  private List<RemoteHost> hostsThere() {
    List<Master> there = new ArrayList<>(List.of(settings.survivor()));
    there.addAll(settings.masters().there());
    return there.stream().map(site::host).toList();
  }

  private ControlPlane api(Instant restoredAt) {
    return ControlPlane.on(settings.kubernetes()).controllersAfter(restoredAt).build();
  }

  private CsrApprover approver(List<Master> masters, Instant restoredAt) {
    CsrApprover.Builder approver =
        CsrApprover.on(settings.kubernetes())
            .createdAfter(restoredAt)
            .lost(lostNames().toArray(String[]::new));
    settings.requester().ifPresent(approver::requester);
    boolean keysOnHosts = settings.keysOnHosts() || settings.platform().keysOnHosts();
    for (Master master : masters) {
      if (keysOnHosts) {
        approver.expectNode(master.name(), master.addresses(), site.host(master));
      } else {
        approver.expectNode(
            master.name(), master.address(), master.addresses().toArray(String[]::new));
      }
    }
    return approver.build();
  }

  /**
   * {@return the check of the endpoint}
   *
   * @param fresh the new masters; one of them may have the address of a lost one
   * @param joined those of them that the endpoint is tried from
   */
  private EndpointCheck endpoint(List<Master> fresh, List<Master> joined) {
    List<Master> lost =
        settings.lost().stream()
            .filter(old -> fresh.stream().noneMatch(now -> now.address().equals(old.address())))
            .toList();
    // Nobody may have a login on masters that the Machine API has made.
    List<RemoteHost> hosts =
        Stream.concat(
                Stream.of(settings.survivor()),
                joined.stream().filter(master -> site.isReached(master)))
            .map(site::host)
            .toList();
    return EndpointCheck.on(settings.kubernetes(), settings.survivor(), hosts, lost);
  }

  /**
   * The survivor's kubelet cannot report through a dead endpoint. The last step fails for that with
   * the right advice, after the backup; the resumed run then waits for the node.
   */
  private RecoveryStep<?> nodes(Recovered<RestoreResult> found) {
    return found.masters().isEmpty() && endpoint(List.of(), List.of()).isDead()
        ? new SkippedStep(RecoveryPart.NODES.title(), "the cluster's endpoint is a lost master")
        : nodes(found.masters(), at(found));
  }

  private ControlPlane nodes(List<Master> masters, Instant restoredAt) {
    return ControlPlane.on(settings.kubernetes())
        .node(settings.survivor().name())
        .nodes(masters.stream().map(Master::name).toList())
        .heartbeatAfter(restoredAt)
        .build();
  }

  private ClusterCleaner cleaner(Instant restoredAt) {
    return leftovers(restoredAt).store(EtcdStore.of(settings.etcd())).build();
  }

  /** Without this, the controllers wait until the locks of processes that have ended run out. */
  private RecoveryStep<CleanReport> locks(Instant restoredAt) {
    return new PatientStep<>(leftovers(restoredAt).only("dead-leaders", "leader-locks").build());
  }

  private ClusterCleaner.Builder leftovers(Instant restoredAt) {
    ClusterCleaner.Builder cleaner =
        ClusterCleaner.on(settings.kubernetes())
            .restoredAt(restoredAt)
            .survivor(settings.survivor().name());
    settings.lost().forEach(master -> cleaner.lost(master.name(), master.address()));
    return cleaner;
  }

  private List<String> lostNames() {
    return settings.lost().stream().map(Master::name).toList();
  }

  private static Instant at(Recovered<RestoreResult> found) {
    return found.restored().verifiedAt();
  }
}
