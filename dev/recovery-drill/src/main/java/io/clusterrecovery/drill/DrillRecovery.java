package io.clusterrecovery.drill;

import io.clusterrecovery.Confirmation;
import io.clusterrecovery.EventListener;
import io.clusterrecovery.Master;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Provisioner;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.aws.DnsUpdater;
import io.clusterrecovery.aws.LoadBalancerUpdater;
import io.clusterrecovery.etcd.QuorumRestorerBuilder;
import io.clusterrecovery.site.RecoverySite;
import io.clusterrecovery.site.RecoverySiteBuilder;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** The recovery of a drill's lab, through the SDK's public API alone. */
final class DrillRecovery implements AutoCloseable {
  private static final Duration DEADLINE = Duration.ofMinutes(30);

  private final LabCloud cloud;
  private final RecoverySite site;

  DrillRecovery(DrillSite lab, DrillPlatform platform, DrillOptions.Source source) {
    this.cloud = LabCloud.of(lab.facts().aws());
    RecoverySiteBuilder description =
        RecoverySite.on(platform.onSite(lab))
            .survivor(lab.survivor())
            .lost(DrillLab.LOST.stream().map(lab::host).toArray(Master[]::new))
            .masters(provisioner(lab, platform), DrillLab.NEW.toArray(String[]::new))
            .hosts(lab::ssh)
            .etcd(lab.etcd())
            .kubernetes(LabApi.client(lab.facts().kubeconfig()))
            .balancer(
                LoadBalancerUpdater.on(cloud.balancing())
                    .targetGroup(lab.facts().internalTargetGroup())
                    .targetGroup(lab.facts().externalTargetGroup())
                    .asPort())
            .backupsIn(lab.facts().snapshot().resolveSibling("safety"));
    if (platform.namesMembers()) {
      addNames(description, lab.facts());
    }
    this.site =
        switch (source) {
          case SNAPSHOT ->
              description
                  .fromSnapshot(lab.facts().snapshot())
                  .restoring(QuorumRestorerBuilder::namingLoss)
                  .build();
          case OWN_DATA -> description.restoring(QuorumRestorerBuilder::fromOwnData).build();
        };
  }

  private static Provisioner provisioner(DrillSite lab, DrillPlatform platform) {
    return new Provisioner() {
      @Override
      public Optional<Master> find(String name) {
        return lab.find(name).map(platform::described);
      }

      @Override
      public Master make(String name) {
        return platform.described(lab.make(name));
      }
    };
  }

  /** The lab's resolver keeps no answers, so there is nothing to wait for after the change. */
  private void addNames(RecoverySiteBuilder description, DrillSite.Facts facts) {
    description
        .peerUrls(peerUrl(0, facts), peerUrl(1, facts), peerUrl(2, facts))
        .dns(
            DnsUpdater.on(cloud.route53()).zone(facts.zoneId()).oldTtlLimit(Duration.ZERO).asPort(),
            "etcd-0",
            "etcd-1",
            "etcd-2");
  }

  private static URI peerUrl(int index, DrillSite.Facts facts) {
    return URI.create("https://etcd-%d.%s:2380".formatted(index, facts.zone()));
  }

  Runbook book(Path journal, EventListener listener, Confirmation confirmation) {
    return builder().journal(journal).listener(listener).confirming(confirmation).build();
  }

  /** {@return the plan of the restore alone} After the recovery, it must have nothing to do. */
  Plan planRestore() {
    return site.restorer().plan();
  }

  Runbook.Builder builder() {
    return site.recovery()
        .build()
        .runbook("drill: two of three masters lost")
        .journalCopyOn(site.host(site.survivor()))
        .deadline(DEADLINE);
  }

  @Override
  public void close() {
    site.close();
    cloud.close();
  }
}
