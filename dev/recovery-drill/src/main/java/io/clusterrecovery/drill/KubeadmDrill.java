package io.clusterrecovery.drill;

import io.clusterrecovery.Secret;
import io.clusterrecovery.drill.outages.KubeadmByKubespray;
import io.clusterrecovery.drill.outages.KubeadmOutages;
import io.clusterrecovery.drill.outages.KubeadmTotalLoss;
import io.clusterrecovery.drill.outages.LatentLab;
import io.clusterrecovery.drill.outages.Outage;
import io.clusterrecovery.drill.outages.TotalLoss;
import io.clusterrecovery.site.KubeadmPlatform;
import io.clusterrecovery.site.SitePlatform;
import io.clusterrecovery.testkit.LabBuilder;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** etcd and the control plane as static pods that kubeadm has made. */
final class KubeadmDrill implements DrillPlatform {

  @Override
  public void setUp(LabBuilder lab) {
    lab.kubeadm(true);
  }

  @Override
  public Set<DrillOptions.Source> sources() {
    return Set.of(DrillOptions.Source.SNAPSHOT, DrillOptions.Source.OWN_DATA);
  }

  /** Token and certificate key are made anew for each try. The hosts have no tools of etcd. */
  @Override
  public SitePlatform onSite(DrillSite lab) {
    return KubeadmPlatform.joining(member -> Secret.of(lab.joinConfiguration(member.name())))
        .tools(lab.facts().bin().resolve("etcdutl"));
  }

  /** kubeadm lets members of etcd reach each other by address. */
  @Override
  public boolean namesMembers() {
    return false;
  }

  @Override
  public List<Outage> outages() {
    return Stream.concat(KubeadmOutages.all().stream(), KubeadmByKubespray.all().stream()).toList();
  }

  @Override
  public Optional<LatentLab> latentLab() {
    return Optional.of(KubeadmOutages.latentLab());
  }

  @Override
  public Optional<Outage.Kind> faultLab(int masters) {
    return Optional.of(masters == 1 ? KubeadmOutages.ONE_MASTER : KubeadmOutages.TWO_MASTERS);
  }

  @Override
  public Optional<TotalLoss> totalLoss() {
    return Optional.of(new KubeadmTotalLoss());
  }

  /** The drill makes the join token itself, so the SDK does not revoke it. */
  @Override
  public List<String> tasks(DrillOptions.Source source) {
    return List.of("Revoke the token of your join configuration");
  }
}
