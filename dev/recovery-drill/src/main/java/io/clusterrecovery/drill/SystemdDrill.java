package io.clusterrecovery.drill;

import io.clusterrecovery.drill.outages.LatentLab;
import io.clusterrecovery.drill.outages.Outage;
import io.clusterrecovery.drill.outages.SystemdOutages;
import io.clusterrecovery.drill.outages.SystemdTotalLoss;
import io.clusterrecovery.drill.outages.TotalLoss;
import io.clusterrecovery.etcd.SystemdEtcd;
import io.clusterrecovery.site.SitePlatform;
import io.clusterrecovery.testkit.LabBuilder;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** etcd and the control plane as units of systemd that were set up by hand. */
final class SystemdDrill implements DrillPlatform {

  @Override
  public void setUp(LabBuilder lab) {
    lab.kubernetes(true);
  }

  @Override
  public Set<DrillOptions.Source> sources() {
    return Set.of(DrillOptions.Source.SNAPSHOT, DrillOptions.Source.OWN_DATA);
  }

  @Override
  public SitePlatform onSite(DrillSite lab) {
    return SitePlatform.of(
        SystemdEtcd.unit("etcd").restarting("kube-apiserver", "kube-controller-manager"));
  }

  @Override
  public boolean typesCommands() {
    return true;
  }

  @Override
  public boolean writesToNewHosts() {
    return false;
  }

  /** systemctl makes this link when it enables the unit. */
  @Override
  public List<String> writtenPaths() {
    return List.of("/etc/systemd/system/multi-user.target.wants/etcd.service");
  }

  @Override
  public List<Outage> outages() {
    return SystemdOutages.all();
  }

  @Override
  public Optional<LatentLab> latentLab() {
    return Optional.of(SystemdOutages.latentLab());
  }

  @Override
  public Optional<Outage.Kind> faultLab(int masters) {
    return Optional.of(SystemdOutages.ONE_MASTER).filter(lab -> lab.hosts() == masters);
  }

  @Override
  public Optional<TotalLoss> totalLoss() {
    return Optional.of(new SystemdTotalLoss());
  }
}
