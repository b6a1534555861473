package io.clusterrecovery.cli.platform;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.Master;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.cli.site.Section;
import io.clusterrecovery.etcd.OpenShift4;
import io.clusterrecovery.etcd.RestoreMethod;
import io.clusterrecovery.site.OpenShift4Platform;
import io.clusterrecovery.site.SitePlatform;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Masters of OpenShift 4.12 and later. */
public final class OpenShift4Cli implements CliPlatform {
  private static final String RESOURCES = "/etc/kubernetes/static-pod-resources/";
  private static final String CERTIFICATES = RESOURCES + "etcd-certs/";

  /** Where etcd's pod sees the certificates. */
  private static final String IN_POD = "/etc/kubernetes/static-pod-certs/";

  /** What the release's own scripts reach etcd by; it names the node and the release's files. */
  private static final String SETTINGS = CERTIFICATES + "configmaps/etcd-scripts/etcd.env";

  @Override
  public String name() {
    return "openshift4";
  }

  /** All that this platform needs is on the masters. */
  @Override
  public List<String> settings() {
    return List.of();
  }

  @Override
  public SitePlatform onSite(Section settings, Master survivor) {
    return OpenShift4Platform.scripts();
  }

  @Override
  public Optional<SitePlatform> onSite(Section settings, Master survivor, Path second) {
    return Optional.of(OpenShift4Platform.restoring(OpenShift4.scripts().staticResources(second)));
  }

  @Override
  public RestoreMethod method() {
    return OpenShift4.scripts();
  }

  @Override
  public boolean runsOn(RemoteHost host) {
    return HostTest.holds(host, "[ -e " + SETTINGS + " ]");
  }

  @Override
  public Optional<EtcdCertificate> certificate(RemoteHost master) {
    String text =
        master
            .read(SETTINGS)
            .map(bytes -> new String(bytes, UTF_8))
            .orElseThrow(
                () ->
                    new IllegalArgumentException(
                        "%s is no master of OpenShift 4.12 or later: it has no %s"
                            .formatted(master.name(), SETTINGS)));
    return certificate(text);
  }

  /** {@return the files that an {@code etcd.env} names, as the host has them} */
  static Optional<EtcdCertificate> certificate(String settings) {
    return file(settings, "CACERT")
        .flatMap(
            ca ->
                file(settings, "CERT")
                    .flatMap(
                        own ->
                            file(settings, "KEY").map(key -> new EtcdCertificate(ca, own, key))));
  }

  private static Optional<String> file(String settings, String name) {
    return settings
        .lines()
        .filter(line -> line.startsWith("export ETCDCTL_" + name + "="))
        .map(line -> line.replaceFirst("^[^=]*=", "").replace("\"", ""))
        .map(path -> path.replace(IN_POD, CERTIFICATES))
        .findFirst();
  }

  /**
   * The API server's certificate for this one does not expire while a cluster is off for long
   * (github.com/openshift/cluster-kube-apiserver-operator, {@code localhost-recovery-serving}).
   */
  @Override
  public String kubeconfig() {
    return RESOURCES
        + "kube-apiserver-certs/secrets/node-kubeconfigs/localhost-recovery.kubeconfig";
  }

  @Override
  public boolean hasMachines() {
    return true;
  }

  @Override
  public String toString() {
    return name();
  }
}
