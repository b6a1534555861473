package io.clusterrecovery.site.internal.platform;

import io.clusterrecovery.Master;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.KubeadmStaticPods;
import io.clusterrecovery.etcd.MemberStarter.JoiningMember;
import io.clusterrecovery.etcd.RestoreMethod;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import io.clusterrecovery.site.KubeadmPlatform;
import io.clusterrecovery.site.PlatformType;
import io.clusterrecovery.site.SitePlatform;
import io.clusterrecovery.site.SiteSection;
import io.clusterrecovery.site.internal.cluster.PlatformTraits;
import io.clusterrecovery.site.internal.discovery.HostConditions;
import java.util.List;
import java.util.Optional;

/** Masters that kubeadm has made. */
public final class KubeadmType implements PlatformType, PlatformTraits {
  private static final String PKI = "/etc/kubernetes/pki/";

  @Override
  public String name() {
    return "kubeadm";
  }

  @Override
  public List<String> settings() {
    return List.of("etcdutl", "join");
  }

  /** In the settings for a join, {@code {name}} and {@code {address}} are those of the master. */
  @Override
  public SitePlatform onSite(SiteSection settings, Master survivor) {
    return platformOf(settings);
  }

  public static KubeadmPlatform platformOf(SiteSection settings) {
    String more = settings.yaml("join");
    KubeadmPlatform platform = KubeadmPlatform.joiningBySurvivor(member -> filled(more, member));
    return settings.path("etcdutl").map(platform::tools).orElse(platform);
  }

  private static String filled(String text, JoiningMember member) {

    return text.replace("{name}", member.name())
        .replace("{address}", MasterIdentity.hostOf(member.peerUrl()));
  }

  @Override
  public RestoreMethod method() {
    return KubeadmStaticPods.ofHost();
  }

  @Override
  public RestoreMethod method(SiteSection settings) {
    KubeadmStaticPods pods = KubeadmStaticPods.ofHost();
    return settings.path("etcdutl").map(pods::tools).orElse(pods);
  }

  /** A recovery or a person may have moved the manifest aside. */
  @Override
  public boolean runsOn(RemoteHost host) {
    return HostConditions.holds(
        host,
        "ls /etc/kubernetes/manifests/etcd.yaml /var/lib/cluster-recovery/*/manifests/etcd.yaml 2>/dev/null | grep -q ."
            + " || { [ -e /etc/kubernetes/pki/etcd/server.crt ] && ! systemctl cat etcd.service > /dev/null 2>&1; }");
  }

  @Override
  public Optional<ClientCertificate> certificate() {
    return Optional.of(
        new ClientCertificate(
            PKI + "etcd/ca.crt",
            PKI + "apiserver-etcd-client.crt",
            PKI + "apiserver-etcd-client.key"));
  }

  @Override
  public boolean joinsByKubeadm() {
    return true;
  }

  @Override
  public boolean allowsExternalEtcd() {
    return true;
  }

  @Override
  public boolean hasKubeadmCertificates() {
    return true;
  }

  @Override
  public String toString() {
    return name();
  }
}
