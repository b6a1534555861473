package io.clusterrecovery.drill;

import io.clusterrecovery.site.OpenShift41Platform;
import io.clusterrecovery.site.SitePlatform;
import io.clusterrecovery.testkit.LabBuilder;
import java.util.List;
import java.util.Optional;

/** etcd, the control plane and recovery scripts as OpenShift 4.1 has them. */
class OpenShift41Drill implements DrillPlatform {

  @Override
  public void setUp(LabBuilder lab) {
    lab.openShift41(true);
  }

  @Override
  public Optional<String> amongScripts() {
    return Optional.of("bin");
  }

  @Override
  public SitePlatform onSite(DrillSite lab) {
    return OpenShift41Platform.signedBy(
        signer -> signer.hostname(DrillLab.SURVIVOR).kubeconfig("/etc/kubernetes/admin.conf"));
  }

  @Override
  public boolean typesCommands() {
    return true;
  }

  @Override
  public boolean isScripted() {
    return true;
  }

  @Override
  public String promptPage() {
    return "docs/platforms/openshift41.md";
  }

  /** etcd goes by the name of its pod. */
  @Override
  public String memberName(String host) {
    return "etcd-member-" + host;
  }

  @Override
  public List<Check> checks(DrillLab drill, LabTools tools) {
    return new OpenShift41Checks(drill, tools).all();
  }

  /** The folder that the scripts work in, which {@link OpenShift41Checks} looks into. */
  @Override
  public List<String> writtenPaths() {
    return List.of("/home/core/assets*", "/etc/kubernetes/*/etcd-member/*signer");
  }
}
