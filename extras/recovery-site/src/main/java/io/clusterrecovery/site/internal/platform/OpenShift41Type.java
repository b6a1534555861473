package io.clusterrecovery.site.internal.platform;

import static io.clusterrecovery.internal.shared.host.HostCommands.runScript;

import io.clusterrecovery.Master;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.EtcdSigner;
import io.clusterrecovery.etcd.OpenShift41;
import io.clusterrecovery.etcd.RestoreMethod;
import io.clusterrecovery.internal.shared.host.HostCommands;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.site.PlatformType;
import io.clusterrecovery.site.SitePlatform;
import io.clusterrecovery.site.SiteSection;
import io.clusterrecovery.site.internal.discovery.ClusterDiscovery;
import io.clusterrecovery.site.internal.discovery.HostConditions;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** Masters of OpenShift 4.1 to 4.3. */
public final class OpenShift41Type implements PlatformType {

  public static final String MEMBER_PREFIX = "etcd-member-";

  private static final String REVISION =
      HostScripts.load(OpenShift41Type.class, "etcd-client-revision.sh");
  private static final String CA = "configmaps/etcd-serving-ca/ca-bundle.crt";
  private static final String CERTIFICATE = "secrets/etcd-client/tls.crt";
  private static final String KEY = "secrets/etcd-client/tls.key";

  private final Function<BiConsumer<EtcdSigner.Builder, RemoteHost>, SitePlatform> platform;

  /** Takes what makes the platform from the signer's settings, which may ask the survivor. */
  public OpenShift41Type(
      Function<BiConsumer<EtcdSigner.Builder, RemoteHost>, SitePlatform> platform) {
    this.platform = platform;
  }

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
    return platform.apply((signer, host) -> set(signer, settings, host));
  }

  /** In AWS, a node's name has a domain, and its label has only the host's name. */
  private static void set(EtcdSigner.Builder signer, SiteSection settings, RemoteHost survivor) {
    signer.hostname(
        settings.optional("hostname").orElseGet(() -> ClusterDiscovery.node(survivor).get(0)));
    settings.optional("kubeconfig").ifPresent(signer::kubeconfig);
  }

  @Override
  public RestoreMethod method() {
    return OpenShift41.scripts();
  }

  @Override
  public boolean runsOn(RemoteHost host) {
    return HostConditions.holds(
        host,
        "[ -e /usr/local/bin/etcd-snapshot-restore.sh ] && ls /etc/kubernetes/manifests/etcd-member.yaml"
            + " /var/lib/cluster-recovery/*/fenced-manifests/etcd-member.yaml"
            + " /home/core/assets/manifests-stopped/etcd-member.yaml 2> /dev/null | grep -q .");
  }

  /**
   * These are the files of the API server's {@code storageConfig} (defaultconfig.yaml in
   * github.com/openshift/cluster-kube-apiserver-operator, release-4.1). Like the release's scripts,
   * this goes by the folders: a restore moves the manifest away, and revisions change.
   */
  @Override
  public Optional<ClientCertificate> certificate(RemoteHost master) {
    return runScript(
            master,
            "looking for etcd's client certificate",
            REVISION,
            "/etc/kubernetes/static-pod-resources",
            CA,
            CERTIFICATE,
            KEY)
        .text()
        .lines()
        .findFirst()
        .map(folder -> new ClientCertificate(folder + CA, folder + CERTIFICATE, folder + KEY));
  }

  @Override
  public List<String> describe(RemoteHost host) {
    return HostCommands.hasFiles(host, List.of(kubeconfig()))
        ? List.of(
            "  # To add new masters, 'oc' on the survivor uses this kubeconfig.",
            "  kubeconfig: " + kubeconfig())
        : List.of(
            "  # To add new masters, 'oc' on the survivor needs a cluster-admin's kubeconfig in",
            "  # .kube/config of root or core, such as the installer's auth/kubeconfig.");
  }

  @Override
  public String memberName(String master) {
    return MEMBER_PREFIX + master;
  }

  @Override
  public String masterName(String member) {
    return member.replaceFirst("^" + MEMBER_PREFIX, "");
  }

  @Override
  public String toString() {
    return name();
  }
}
