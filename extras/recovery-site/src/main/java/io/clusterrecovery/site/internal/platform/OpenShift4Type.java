package io.clusterrecovery.site.internal.platform;

import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.Master;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.etcd.EtcdCluster;
import io.clusterrecovery.etcd.OpenShift4;
import io.clusterrecovery.etcd.RestoreMethod;
import io.clusterrecovery.k8s.OvnAction;
import io.clusterrecovery.site.ClusterHost;
import io.clusterrecovery.site.OpenShift4Platform;
import io.clusterrecovery.site.PlatformType;
import io.clusterrecovery.site.SitePlatform;
import io.clusterrecovery.site.SiteSection;
import io.clusterrecovery.site.internal.cluster.ApiLogin;
import io.clusterrecovery.site.internal.cluster.Cluster;
import io.clusterrecovery.site.internal.cluster.MemberOperator;
import io.clusterrecovery.site.internal.cluster.PlatformTraits;
import io.clusterrecovery.site.internal.discovery.HostConditions;
import io.clusterrecovery.site.internal.sitefile.Masters;
import io.kubernetes.client.openapi.ApiClient;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import okhttp3.Request;

/** Masters of OpenShift 4.12 and later. */
public final class OpenShift4Type implements PlatformType, PlatformTraits, MemberOperator {
  private static final String RESOURCES = "/etc/kubernetes/static-pod-resources/";
  private static final String CERTIFICATES = RESOURCES + "etcd-certs/";

  /** Where etcd's pod sees the certificates. */
  private static final String IN_POD = "/etc/kubernetes/static-pod-certs/";

  /**
   * The settings with which the release's own scripts reach etcd; it names the node and the
   * release's files.
   */
  private static final String SETTINGS = CERTIFICATES + "configmaps/etcd-scripts/etcd.env";

  @Override
  public String name() {
    return "openshift4";
  }

  @Override
  public List<String> settings() {
    return List.of("ovn");
  }

  @Override
  public SitePlatform onSite(SiteSection settings, Master survivor) {
    return withOvn(OpenShift4Platform.scripts(), settings);
  }

  private static OpenShift4Platform withOvn(OpenShift4Platform platform, SiteSection settings) {
    return switch (settings.optional("ovn").orElse("all").toLowerCase(Locale.ROOT)) {
      case "all" -> platform;
      case "masters" -> platform.withoutOvnOnWorkers();
      case "none" ->
          platform
              .withoutOvnOnWorkers()
              .ovn(renewal -> Stream.of(OvnAction.values()).forEach(renewal::without));
      default -> throw settings.wrong("ovn", "must be all, masters or none");
    };
  }

  @Override
  public Optional<SitePlatform> onSite(SiteSection settings, Master survivor, Path second) {
    return Optional.of(
        withOvn(
            OpenShift4Platform.restoring(OpenShift4.scripts().staticResources(second)), settings));
  }

  @Override
  public RestoreMethod method() {
    return OpenShift4.scripts();
  }

  @Override
  public boolean runsOn(RemoteHost host) {
    return HostConditions.holds(host, "[ -e " + SETTINGS + " ]");
  }

  @Override
  public Optional<ClientCertificate> certificate(RemoteHost master) {
    String text =
        master
            .read(SETTINGS)
            .map(bytes -> new String(bytes, UTF_8))
            .orElseThrow(() ->
                new IllegalArgumentException(
                    "%s is no master of OpenShift 4.12 or later: it has no %s"
                        .formatted(labelOf(master), SETTINGS)));
    return certificate(text);
  }

  /** {@return the files that an {@code etcd.env} names, as the host has them} */
  static Optional<ClientCertificate> certificate(String settings) {
    return file(settings, "CACERT")
        .flatMap(ca ->
            file(settings, "CERT")
                .flatMap(
                    own -> file(settings, "KEY").map(key -> new ClientCertificate(ca, own, key))));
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
  public Optional<MemberOperator> memberOperator() {
    return Optional.of(this);
  }

  @Override
  public boolean listsMastersInSettings() {
    return true;
  }

  @Override
  public boolean allowsArbiters() {
    return true;
  }

  @Override
  public boolean rotatesCertificates() {
    return true;
  }

  @Override
  public boolean readmitsKubelets() {
    return true;
  }

  @Override
  public boolean hasClusterOperators() {
    return true;
  }

  @Override
  public boolean hasSpareLogin() {
    return true;
  }

  @Override
  public ApiLogin chooseLogin(RemoteHost master, String usualKubeconfig) {
    return new RecoveryKubeconfig(master, usualKubeconfig, RESOURCES).chooseLogin(Instant.now());
  }

  @Override
  public Function<String, Runbook.Builder> change(Cluster cluster, Request request) {
    ClusterHost working = request.staying().get(0);
    EtcdCluster etcd = cluster.etcd(working.name());
    ApiClient client = cluster.connections().kubernetes(working.master());
    Function<ClusterHost, URI> peerUrl = host -> cluster.connections().peerUrl(host, host.master());
    Map<Master, RecoveryStep<?>> resets = new LinkedHashMap<>();
    request
        .emptied()
        .forEach(host ->
            resets.put(
                host.master(),
                OpenShift4.memberReset(
                    etcd,
                    host.member(),
                    peerUrl.apply(host),
                    cluster.connect(host.name()),
                    request.histories())));
    EtcdOperatorChange change =
        new EtcdOperatorChange(
            client,
            etcd,
            Masters.of(request.staying()),
            Masters.of(request.gone()),
            resets,
            request.fresh(),
            request.byMachines(),
            cluster.connections().limits());
    return name ->
        change.runbook(name, request.histories(), cluster.connections().login(working.master()));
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
