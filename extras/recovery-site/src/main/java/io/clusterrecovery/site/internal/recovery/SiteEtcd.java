package io.clusterrecovery.site.internal.recovery;

import io.clusterrecovery.Master;
import io.clusterrecovery.etcd.MemberRetirer;
import io.clusterrecovery.etcd.QuorumRestorer;
import io.clusterrecovery.etcd.QuorumRestorerBuilder;
import io.clusterrecovery.etcd.internal.shared.RestorerInsides;
import io.clusterrecovery.site.WaitLimit;
import io.clusterrecovery.site.internal.shared.BackupFinder;

/** Builds the restore of a site's etcd, and the removal of its members. */
public record SiteEtcd(Site site, SiteSettings settings) {
  public QuorumRestorerBuilder restorerBuilder() {
    Master survivor = settings.survivor();
    QuorumRestorerBuilder restorer =
        settings
            .limits()
            .set(
                WaitLimit.RESTORE,
                QuorumRestorer.on(site.host(survivor)),
                QuorumRestorerBuilder::healthyLimit)
            .etcd(settings.etcd())
            .member(settings.memberName(survivor), settings.peerUrl(survivor))
            .method(settings.platform().restoreMethod(site.recoverySite()));
    for (Master lost : settings.lost()) {
      String member = settings.memberName(lost);
      restorer.lost(member).memberAt(member, lost);
      site.lostHost(lost).ifPresent(host -> restorer.lostHost(member, host));
    }
    settings
        .remaining()
        .forEach(m ->
            restorer
                .memberHost(settings.memberName(m), site.host(m))
                .memberAt(settings.memberName(m), m));
    if (!layout().apiHosts().isEmpty()) {
      settings.apiHosts().forEach(master -> restorer.apiHost(site.host(master)));
    }
    if (settings.lost().isEmpty()) {
      restorer.requireDamage();
    }
    layout().first().ifPresent(first -> restorer.onEmptyHost());
    settings.witnesses().forEach(witness -> restorer.witness(host -> witness.of(host, survivor)));
    if (settings.witnessRequired()) {
      restorer.requireWitness();
    }
    settings.backups().ifPresent(restorer::safetySnapshotsIn);
    layout()
        .description()
        .map(cluster -> cluster.settings().section("backup"))
        .filter(backup -> backup.keys().contains("recipients"))
        .flatMap(backup -> BackupFinder.findInstalled().flatMap(one -> one.findProtection(backup)))
        .ifPresent(restorer::protectSafetySnapshots);
    layout()
        .description()
        .flatMap(cluster -> cluster.scope().objection())
        .ifPresent(objection -> RestorerInsides.get().refuse(restorer, objection));
    site.foreignAddresses().forEach(restorer::foreignHost);
    layout()
        .description()
        .ifPresent(cluster ->
            cluster
                .scope()
                .servingMembers()
                .forEach(id -> RestorerInsides.get().tellServing(restorer, id)));
    settings.restoring().accept(restorer);
    return restorer;
  }

  /** {@return a builder of a removal through the survivor} */
  public MemberRetirer.Builder retirer() {
    MemberRetirer.Builder retirer =
        MemberRetirer.on(settings.etcd(), settings.platform().restoreMethod(site.recoverySite()))
            .hostOf(settings.memberName(settings.survivor()), site.host(settings.survivor()));
    settings.keptMember().ifPresent(retirer::keepClusterOf);
    layout().description().ifPresent(cluster -> cluster.tellPlaces(retirer::memberAt));
    return retirer;
  }

  /** {@return that removal, which also fences the hosts that join again} */
  public MemberRetirer fenceRejoining(MemberRetirer.Builder fencing) {
    site.deadHosts()
        .leaveOutOf(layout().rejoining())
        .forEach(master ->
            fencing.fenceIfUnlisted(
                settings.memberName(master), settings.peerUrl(master), site.host(master)));
    return fencing.build();
  }

  private SiteLayout layout() {
    return settings.layout();
  }
}
