package io.clusterrecovery.site;

import io.clusterrecovery.Master;
import io.clusterrecovery.etcd.MemberRetirer;
import io.clusterrecovery.etcd.QuorumRestorer;
import io.clusterrecovery.etcd.QuorumRestorerBuilder;
import io.clusterrecovery.site.internal.remedy.SiteLayout;
import java.util.stream.Stream;

/** Builds the restore of a site's etcd, and the removal of its members. */
record SiteEtcd(RecoverySite site, SiteSettings settings) {
  QuorumRestorerBuilder restorerBuilder() {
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
            .method(settings.platform().restoreMethod(site));
    for (Master lost : settings.lost()) {
      String member = settings.memberName(lost);
      restorer.lost(member).memberAt(member, lost);
      site.lostHost(lost).ifPresent(host -> restorer.lostHost(member, host));
    }
    settings
        .remaining()
        .forEach(
            m ->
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
        .flatMap(cluster -> cluster.scope().objection())
        .ifPresent(restorer::refuse);
    layout().description().stream()
        .flatMap(
            cluster ->
                Stream.concat(
                    cluster.connections().caller().foreignHosts().stream(),
                    cluster.scope().foreignAddresses().stream()))
        .filter(Master::isIpAddress)
        .forEach(restorer::foreignHost);
    settings.restoring().accept(restorer);
    return restorer;
  }

  /** {@return a builder of a removal through the survivor} */
  MemberRetirer.Builder retirer() {
    MemberRetirer.Builder retirer =
        MemberRetirer.on(settings.etcd(), settings.platform().restoreMethod(site))
            .hostOf(settings.memberName(settings.survivor()), site.host(settings.survivor()));
    settings.keptMember().ifPresent(retirer::keepClusterOf);
    return retirer;
  }

  /** {@return that removal, which also fences the hosts that join again} */
  MemberRetirer fenceRejoining(MemberRetirer.Builder fencing) {
    site.deadHosts()
        .leaveOutOf(layout().rejoining())
        .forEach(
            master ->
                fencing.fenceIfUnlisted(
                    settings.memberName(master), settings.peerUrl(master), site.host(master)));
    return fencing.build();
  }

  private SiteLayout layout() {
    return settings.layout();
  }
}
