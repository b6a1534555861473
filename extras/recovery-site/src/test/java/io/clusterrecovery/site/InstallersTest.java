package io.clusterrecovery.site;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.Mockito.mock;

import io.clusterrecovery.Code;
import io.clusterrecovery.Command;
import io.clusterrecovery.CommandResult;
import io.clusterrecovery.Master;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.EtcdCluster;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.KubeadmStaticPods;
import io.clusterrecovery.etcd.MemberStarter;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.site.internal.check.CheckFindings;
import io.clusterrecovery.site.internal.check.MasterForecasts;
import io.clusterrecovery.site.internal.check.Scenario;
import io.clusterrecovery.site.internal.discovery.ClusterDiscovery;
import io.clusterrecovery.site.internal.discovery.ForeignPlatforms;
import io.clusterrecovery.site.internal.nodes.ApiServerObserver;
import io.clusterrecovery.site.internal.platform.OpenShift41Type;
import io.clusterrecovery.site.internal.recovery.BalancerTask;
import io.clusterrecovery.site.internal.sitefile.NewSiteFile;
import io.clusterrecovery.testkit.FakeHost;
import io.clusterrecovery.testkit.FakeTargets;
import io.kubernetes.client.openapi.ApiClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Hosts as other installers leave them. The site's scripts run in a real shell, below a temporary
 * folder.
 */
class InstallersTest {
  private static final Master SURVIVOR = new Master("a", "192.0.2.1");
  private static final Master LOST = new Master("b", "192.0.2.2");
  private static final Master NEW = new Master("c", "192.0.2.3");
  private static final String REVISION = "/etc/kubernetes/static-pod-resources/kube-apiserver-pod-";

  @TempDir Path root;
  private final FakeHost host = FakeHost.named(SURVIVOR.address());
  private String manifest = "";

  @BeforeEach
  void setUpHost() throws IOException {
    write("/bin/systemctl", "#!/bin/sh\nexec cat %s/\"$2\"".formatted(root));
    assertThat(root.resolve("bin/systemctl").toFile().setExecutable(true)).isTrue();
    host.on("").does(this::answer);
  }

  @ParameterizedTest
  @CsvSource({
    "/etc/kubernetes/pki/etcd-manager-main/ca.crt, 127.0.0.1, runs kOps",
    "/etc/kubernetes/ssl/kube-apiserver.pem, 192.0.2.1, runs RKE"
  })
  void discover_foreignMaster_namesItsProcedure(String file, String etcd, String words)
      throws IOException {
    write(file, "x");
    write("/etc/kubernetes/ssl/kube-node.pem", "x");
    manifest =
        "{kind: Pod, spec: {containers: [{name: kube-apiserver, command: [kube-apiserver, '--etcd-servers=https://%s:2379']}]}}"
            .formatted(etcd);

    assertThatThrownBy(() -> reader().siteFile(host.name()))
        .hasMessageContaining(words)
        .hasMessageContaining("restore");
  }

  @ParameterizedTest
  @CsvSource({"etcd/name, --cluster-reset", "state.db, SQLite"})
  void failure_k3s_namesTheProcedureOfItsDatastore(String file, String words) throws IOException {
    write("/var/lib/rancher/k3s/server/db/" + file, "x");

    assertThat(ForeignPlatforms.failure(host, List.of())).hasMessageContaining(words);
  }

  @Test
  void etcd_hostShowsNoSettingsOfEtcd_namesThatCause() throws IOException {
    try (ClusterDescription cluster = read("systemd")) {
      assertThatThrownBy(() -> cluster.etcd("a"))
          .hasMessageStartingWith("The SDK finds no settings of etcd on a")
          .hasMessageContaining("recover diagnose");
    }
  }

  @Test
  void renewing_etcdIsAUnit_isRefusedUnlessKubeadmHasMadeTheApiServer() throws IOException {
    try (ClusterDescription cluster = read("systemd")) {
      assertThatThrownBy(() -> Remedy.renewing(cluster))
          .isInstanceOfSatisfying(
              RefusedException.class,
              e -> assertThat(e.code()).isEqualTo(Code.PLATFORM_UNSUPPORTED));

      manifest =
          "metadata: {annotations: {kubeadm.kubernetes.io/kube-apiserver.advertise-address.endpoint: x}}";
      assertThat(Remedy.renewing(cluster).runbook().build().toString())
          .contains("renew certificates: a");
    }
  }

  @ParameterizedTest
  @CsvSource({"arbiter, 0", "master, 1"})
  void prove_hostOfOpenShift_needsAnApiServerUnlessItIsAnArbiter(String role, int links)
      throws IOException {
    write("/kubelet.service", "--node-labels=node-role.kubernetes.io/" + role);

    try (ClusterDescription cluster = read("openshift4")) {
      assertThat(
              new ApiServerObserver(Insides.of(cluster), claim -> {})
                  .prove("a", Duration.ofSeconds(1)))
          .hasSize(links);
    }
  }

  @Test
  void isArbiter_siteFileHasTheRole_asksNoHost() throws IOException {
    host.unreachable(true);
    write(
        "/site.yaml",
        "{platform: openshift4, masters: {a: {address: 192.0.2.1, roles: [etcd]}, b: 192.0.2.2}}");

    try (ClusterDescription cluster =
        ClusterDescription.reader()
            .hosts(Map.of(host.name(), host, LOST.address(), host))
            .read(root.resolve("site.yaml"))) {
      assertThat(cluster.hosts())
          .filteredOn(cluster.unwrap()::isArbiter)
          .extracting(ClusterHost::name)
          .containsExactly("a");
    }
  }

  @ParameterizedTest
  @CsvSource({"arbiter, true", "master, false"})
  void siteFile_hostOfOpenShift_hasOnlyTheRoleEtcdIfItIsAnArbiter(String role, boolean arbiter)
      throws IOException {
    write("/kubelet.service", "--node-labels=node-role.kubernetes.io/" + role);
    String settings =
        """
        export NODE_a_IP="192.0.2.1"
        export NODE_a_ETCD_NAME="a"
        export NODE_a_ETCD_URL_HOST="192.0.2.1"
        export ETCDCTL_CERT="/etc/kubernetes/static-pod-certs/secrets/etcd-all-certs/etcd-peer-a.crt"
        """;
    String file =
        "/etc/kubernetes/static-pod-resources/etcd-certs/configmaps/etcd-scripts/etcd.env";
    write(file, settings);
    host.file(file, settings);

    String text = reader().siteFile(host.name());

    assertThat(text).contains("platform: openshift4").doesNotContain("hosts of its own");
    assertThat(text.contains("roles: [etcd]")).as(text).isEqualTo(arbiter);
  }

  @Test
  void check_arbiter_isNoSurvivor() throws IOException {
    write("/kubelet.service", "--node-labels=node-role.kubernetes.io/arbiter");
    CheckFindings findings = new CheckFindings();

    try (ClusterDescription cluster = read("openshift4")) {
      new MasterForecasts(Insides.of(cluster), cluster.hosts(), findings, RunContext.standalone())
          .check(host -> ClusterRestore.of(cluster).survivor(host.name()).site());

      assertThat(findings.hasObstacle()).isFalse();
      assertThat(findings.list(cluster.unwrap().masterNames()))
          .filteredOn(one ->
              one.scenarios()
                  .contains(new Scenario(RecoveryReadiness.Disaster.QUORUM_LOST_BACKUP, "a")))
          .extracting(CheckFindings.Listed::answer)
          .containsExactly(RecoveryReadiness.Answer.NO_REMEDY);
    }
  }

  @Test
  void certificate_openShift41_isThatOfTheNewestWholeRevision() throws IOException {
    assertThat(new OpenShift41Type(OpenShift41Platform::new).certificate(host)).isEmpty();
    for (String revision : List.of("9", "10")) {
      write(REVISION + revision + "/configmaps/etcd-serving-ca/ca-bundle.crt", "x");
      write(REVISION + revision + "/secrets/etcd-client/tls.crt", "x");
      write(REVISION + revision + "/secrets/etcd-client/tls.key", "x");
    }
    write(REVISION + "11/secrets/etcd-client/tls.key", "x");

    assertThat(new OpenShift41Type(OpenShift41Platform::new).certificate(host).orElseThrow().key())
        .isEqualTo(REVISION + "10/secrets/etcd-client/tls.key");
  }

  @ParameterizedTest
  @CsvSource({
    "/run/cluster-api/placeholder, x, true",
    "/var/lib/cloud/instance/scripts/runcmd, echo success > /run/cluster-api/bootstrap-success.complete, true",
    "/var/lib/etcd/member/snap/db, cluster.x-k8s.io/owner-kind\022\023KubeadmControlPlane, true",
    "/var/lib/etcd/member/snap/db, a management cluster has cluster.x-k8s.io and KubeadmControlPlane, false"
  })
  void plan_masterOfClusterApi_leavesGrowthToItsController(String file, String text, boolean owned)
      throws IOException {
    write(file, text);

    assertThat(
            planOf(site().masters(NEW))
                .contains("will remove each etcd member that has no Machine"))
        .isEqualTo(owned);
    assertThat(planOf(site().withoutNewMasters()))
        .contains(owned ? "delete the Machines of b" : "Add new masters in place of b");
  }

  @Test
  void find_addressesChange_namesThemAndTheFilesWithAnOldOne() throws IOException {
    write("/etc/haproxy/haproxy.cfg", "server b 192.0.2.2:6443");
    write("/etc/keepalived/keepalived.conf", "192.0.2.20");
    write("/etc/kubernetes/manifests/etcd.yaml", "--initial-cluster=b=https://192.0.2.2:2380");

    assertThat(taskOf(site(), NEW).orElseThrow())
        .contains("add 192.0.2.3; remove 192.0.2.2.")
        .endsWith("a still has an old address in /etc/haproxy/haproxy.cfg.");
  }

  @Test
  void find_hostCannotBeSearched_saysSo() {
    host.unreachable(true);

    assertThat(taskOf(site(), NEW).orElseThrow()).contains("could not search the files of a");
  }

  @Test
  void find_sameAddressOrManagedBalancer_leavesNoTask() {
    assertThat(taskOf(site(), new Master("c", LOST.address()))).isEmpty();
    assertThat(taskOf(site().balancer(FakeTargets.of(LOST.address())), NEW)).isEmpty();
  }

  @Test
  void withoutReplaced_formerMemberHasLostItsPeerUrl_keepsOnlyItsSuccessor() {
    List<URI> urls = List.of(URI.create("https://etcd-1.example.com:2380"));
    EtcdMember former =
        new EtcdMember(
            "1",
            "b",
            List.of(),
            List.of(URI.create("https://192.0.2.2:2379")),
            EtcdMember.Role.LEARNER);
    EtcdMember successor = new EtcdMember("2", "c", urls, List.of(), EtcdMember.Role.LEARNER);

    assertThat(ClusterDiscovery.withoutReplaced(List.of(former, successor)))
        .containsExactly(successor);
  }

  @Test
  void findOwnKubeconfig_variableNamesTheInstallersFile_prefersIt() throws IOException {
    assertThat(NewSiteFile.findOwnKubeconfig("", root)).isEmpty();
    write("/.kube/config", "x");
    write("/auth/kubeconfig", "x");

    assertThat(NewSiteFile.findOwnKubeconfig("", root)).contains(root.resolve(".kube/config"));
    assertThat(NewSiteFile.findOwnKubeconfig(root + "/auth/kubeconfig", root))
        .contains(root.resolve("auth/kubeconfig"));
  }

  private static Optional<String> taskOf(RecoverySiteBuilder description, Master fresh) {
    try (RecoverySite site = description.masters(fresh).build()) {
      return new BalancerTask(site.unwrap(), site.unwrap().settings(), List.of(fresh)).find();
    }
  }

  /** The restore is refused at once, because its snapshot is missing. The host stays open. */
  private static String planOf(RecoverySiteBuilder description) {
    return description.build().runbook("r").build().plan().toJson();
  }

  private RecoverySiteBuilder site() {
    return RecoverySite.on(SitePlatform.of(KubeadmStaticPods.ofHost(), mock(MemberStarter.class)))
        .survivor(SURVIVOR)
        .lost(LOST)
        .hosts(master -> master.equals(SURVIVOR) ? host : FakeHost.named(master.address()))
        .etcd(EtcdCluster.at(URI.create("http://192.0.2.1:2379")).through(host).build())
        .kubernetes(new ApiClient())
        .fromSnapshot(root.resolve("missing.db"));
  }

  private ClusterReader reader() {
    return ClusterDescription.reader().hosts(Map.of(host.name(), host));
  }

  private ClusterDescription read(String platform) throws IOException {
    write("/site.yaml", "{platform: %s, masters: {a: %s}}".formatted(platform, host.name()));
    return reader().read(root.resolve("site.yaml"));
  }

  private void write(String path, String text) throws IOException {
    Path file = Path.of(root + path);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }

  private CommandResult answer(Command command) {
    String name = HostScripts.nameOf(command);
    if (name.equals("inventory.sh")) {
      String printed =
          "#section services\n#section pods\n#section data\n#section log\n#section unit etcd\nLoadState=not-found\n#section manifest /etc/kubernetes/manifests/kube-apiserver.yaml\n%s\n#section processes 1\n/proc/1/stat:1 (sh)%s\n/proc/1/cmdline:sh\n#section end\nlooked\n";
      return new CommandResult(
          0,
          printed.formatted(
              Base64.getEncoder().encodeToString(manifest.getBytes(UTF_8)), " 1".repeat(30)),
          "",
          Duration.ZERO);
    }
    boolean ofSite =
        name.endsWith(".sh")
            ? Stream.of("sitefile", "discovery", "scope", "recovery", "platform")
                .anyMatch(layer ->
                    RecoverySite.class.getResource("internal/%s/%s".formatted(layer, name)) != null)
            : String.join(" ", command.arguments()).matches(".*(/etc/kubernetes|systemctl cat).*");
    return ofSite
        ? runBelowRoot(command)
        : new CommandResult(0, name.equals("peer-ports.sh") ? "asked\n" : "", "", Duration.ZERO);
  }

  private CommandResult runBelowRoot(Command command) {
    ProcessBuilder shell =
        new ProcessBuilder(
            command.arguments().stream()
                .map(word ->
                    word.replaceAll(
                        "(?<!-qsF )(?<![\\w.])/(etc|var|run|usr|home|root)/", root + "$0"))
                .toList());
    shell.environment().merge("PATH", root + "/bin", (path, first) -> first + ":" + path);
    try {
      Process process = shell.redirectError(ProcessBuilder.Redirect.DISCARD).start();
      String out = new String(process.getInputStream().readAllBytes(), UTF_8);
      return new CommandResult(
          process.onExit().join().exitValue(), out.replace(root.toString(), ""), "", Duration.ZERO);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
