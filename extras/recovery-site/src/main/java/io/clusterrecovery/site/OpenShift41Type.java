package io.clusterrecovery.site;

import io.clusterrecovery.Master;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.EtcdSigner;
import io.clusterrecovery.etcd.OpenShift41;
import io.clusterrecovery.etcd.RestoreMethod;
import java.util.List;

/** Masters of OpenShift 4.1. */
final class OpenShift41Type implements PlatformType {

  @Override
  public String name() {
    return "openshift41";
  }

  @Override
  public List<String> settings() {
    return List.of("hostname", "kubeconfig");
  }

  @Override
  public SitePlatform onSite(SiteSection settings, Master survivor) {
    return OpenShift41Platform.signedBy(signer -> set(signer, settings, survivor));
  }

  private static void set(EtcdSigner.Builder signer, SiteSection settings, Master survivor) {
    signer.hostname(settings.optional("hostname").orElse(survivor.name()));
    settings.optional("kubeconfig").ifPresent(signer::kubeconfig);
  }

  @Override
  public RestoreMethod method() {
    return OpenShift41.scripts();
  }

  @Override
  public boolean runsOn(RemoteHost host) {
    return HostTest.holds(
        host,
        "ls /etc/kubernetes/manifests/etcd-member.yaml /usr/local/bin/etcd-snapshot-restore.sh"
            + " > /dev/null 2>&1");
  }

  @Override
  public String masterName(String member) {
    return member.replaceFirst("^etcd-member-", "");
  }

  @Override
  public String toString() {
    return name();
  }
}
