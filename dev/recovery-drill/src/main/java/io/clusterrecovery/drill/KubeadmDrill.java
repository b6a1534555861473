package io.clusterrecovery.drill;

import io.clusterrecovery.Secret;
import io.clusterrecovery.drill.outages.KubeadmByKubespray;
import io.clusterrecovery.drill.outages.KubeadmOutages;
import io.clusterrecovery.drill.outages.KubeadmTotalLoss;
import io.clusterrecovery.drill.outages.KubeadmWorkerOutages;
import io.clusterrecovery.drill.outages.LatentLab;
import io.clusterrecovery.drill.outages.Outage;
import io.clusterrecovery.drill.outages.TotalLoss;
import io.clusterrecovery.drill.workers.KubeadmApplication;
import io.clusterrecovery.site.KubeadmPlatform;
import io.clusterrecovery.site.SitePlatform;
import io.clusterrecovery.testkit.Lab;
import io.clusterrecovery.testkit.LabBuilder;
import io.clusterrecovery.testkit.LabHost;
import io.clusterrecovery.testkit.internal.lab.Kubeadm;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** etcd and the control plane as static pods that kubeadm has made. */
final class KubeadmDrill implements DrillPlatform {
  private static final String WHOLE = "masters-whole";

  @Override
  public void setUp(LabBuilder lab) {
    lab.kubeadm(true);
  }

  @Override
  public List<String> installOptions() {
    return List.of("--kubeadm");
  }

  @Override
  public Optional<LiveApplication> startApplication(Lab lab, Consumer<String> tell) {
    return Optional.of(KubeadmApplication.start(lab, tell));
  }

  @Override
  public boolean typesCommands() {
    return true;
  }

  @Override
  public String siteLines(Lab lab) {
    return Kubeadm.siteLines(lab);
  }

  @Override
  public List<Check> checks(DrillLab drill, LabTools tools) {
    return List.of(Check.of(WHOLE, () -> checkMasters(drill.members(), tools)));
  }

  /**
   * A restore that raises no revisions ends the survivor's kube-proxy, and does not wait for the
   * next one.
   */
  private static Check checkMasters(List<LabHost> masters, LabTools tools) {
    for (LabHost master : masters) {
      Kubeadm.awaitProxy(master);
      Retries.repeat(
          "API server, controller manager and scheduler of " + master.name(),
          Duration.ofMinutes(3),
          () ->
              master
                  .run(
                      "curl",
                      "-fksS",
                      "--fail-early",
                      "https://127.0.0.1:{6443,10257,10259}/healthz")
                  .orThrow());
    }
    return Check.equal(
        WHOLE,
        masters.stream().map(master -> "node/" + master.name()).toList(),
        tools
            .kubectl()
            .run("get", "nodes", "-l=node-role.kubernetes.io/control-plane", "-o=name")
            .lines()
            .toList());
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
    return Stream.of(KubeadmOutages.all(), KubeadmByKubespray.all(), KubeadmWorkerOutages.all())
        .flatMap(List::stream)
        .toList();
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
  public List<String> tasksOnSite() {
    return List.of("Revoke the token of your join configuration");
  }
}
