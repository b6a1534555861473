package io.clusterrecovery.k8s;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.clusterrecovery.Code;
import io.clusterrecovery.Master;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.Report;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.k8s.internal.csr.Certificates;
import io.clusterrecovery.k8s.internal.openshift.FakeCluster;
import io.clusterrecovery.testkit.FakeClock;
import io.clusterrecovery.testkit.FakeHost;
import io.clusterrecovery.testkit.internal.contract.PlanContract;
import io.kubernetes.client.openapi.ApiClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The survivor is a fake; behind its tunnels is a server with real TLS. */
class EndpointCheckTest {
  private static final Master SURVIVOR = new Master("master-1", "127.0.0.11");
  private static final Master LOST = new Master("master-0", "127.0.0.10");

  /** Leads to this machine, and is no loopback address, which only the survivor would try. */
  private static final String BALANCER = "0.0.0.0";

  private static final String ADMIN = "/etc/kubernetes/admin.conf";

  /** Holds the endpoints' port and does not listen, so that only a tunnel gets an answer. */
  private final Socket closed = new Socket();

  private final FakeClock clock = new FakeClock();
  private final FakeCluster cluster = new FakeCluster();
  private final FakeHost survivor = FakeHost.named("master-1");
  private final FakeHost fresh = FakeHost.named("master-2");
  private final AtomicInteger failing = new AtomicInteger();
  private HttpsServer server;
  private String authority;
  @TempDir Path folder;

  @BeforeEach
  void start() throws Exception {
    closed.bind(new InetSocketAddress(0));
    SelfSigned identity =
        SelfSigned.of(
            Stream.of(SURVIVOR.address(), LOST.address(), "127.0.0.20", BALANCER).map(Pkcs10s::ip));
    server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setHttpsConfigurator(new HttpsConfigurator(identity.tls()));
    server.createContext(
        "/readyz",
        exchange -> {
          exchange.sendResponseHeaders(failing.getAndDecrement() > 0 ? 503 : 401, -1);
          exchange.close();
        });
    server.start();
    authority = identity.certificatePem();
  }

  @AfterEach
  void stop() throws IOException {
    closed.close();
    server.stop(0);
    survivor.close();
    fresh.close();
    cluster.close();
  }

  @Test
  void run_loginFailsAtClusterInfo_doesNotTakeItForAbsent() {
    cluster.put("/readyz", "{}").fault = call -> call.endsWith("/cluster-info") ? 401 : null;

    assertThat(code(book().run())).isEqualTo(Code.API_ACCESS_DENIED);
  }

  @Test
  void run_endpointIsALostMaster_warnsAndFailsUntilTheAdviceIsFollowed() {
    survivor.file(ADMIN, kubeconfig(LOST.address()));
    assertThat(check().plan().refusals()).isEmpty();
    assertThat(check().plan().warnings())
        .singleElement()
        .asString()
        .contains("leads to the lost master master-0", "replace it with 127.0.0.11");
    assertThat(check().isDead()).isTrue();

    Report failed = book().run();
    assertThat(code(failed)).isEqualTo(Code.ENDPOINT_UNREACHABLE);
    assertThat(failed.remaining()).singleElement().asString().contains("127.0.0.10:");

    survivor.file(ADMIN, kubeconfig(SURVIVOR.address()));
    serves(survivor, SURVIVOR.address());
    assertThat(book().resume().orThrow().remaining()).isEmpty();
  }

  @Test
  void run_lostMastersAddressWasMovedToTheSurvivor_isDone() {
    survivor.file(ADMIN, kubeconfig(LOST.address()));
    serves(survivor, LOST.address());

    assertThat(check().isDead()).isFalse();
    assertThat(book().run().orThrow().remaining()).isEmpty();
  }

  @Test
  void plan_nameOfALostMaster_warns() {
    survivor.file(ADMIN, kubeconfig("api.example.com"));
    survivor.on("ahosts api.example.com").prints("127.0.0.10  STREAM api\n127.0.0.10  DGRAM\n");

    assertThat(check().plan().warnings()).singleElement().asString().contains("master-0");
  }

  @Test
  void run_balancerNeedsTimeAndDoesNotServeTheSurvivor_waitsAndTakesAnotherMaster() {
    survivor.file(ADMIN, kubeconfig(BALANCER));
    serves(fresh, BALANCER);
    failing.set(3);

    assertThat(check().plan().warnings()).isEmpty();
    assertThat(book().run().orThrow().remaining()).isEmpty();
  }

  @Test
  void run_twoFilesWithTheSameEndpoint_trustsTheAuthoritiesOfBoth() throws Exception {
    survivor.file("/ca.crt", authority);
    survivor.file(
        "/etc/kubernetes/kubelet.conf",
        "clusters: [{cluster: {server: 'https://127.0.0.20:%d', certificate-authority: /ca.crt}}]"
            .formatted(closed.getLocalPort()));
    authority = new String(Base64.getDecoder().decode(Certificates.forAnotherKey()), UTF_8);
    survivor.file(ADMIN, kubeconfig("127.0.0.20"));
    serves(survivor, "127.0.0.20");

    assertThat(book().run().orThrow().remaining()).isEmpty();
  }

  @Test
  void run_certificateLacksTheAddress_failsAsAUserWould() {
    survivor.file(ADMIN, kubeconfig("127.0.0.99"));
    serves(survivor, "127.0.0.99");

    Report report = book().run();

    assertThat(code(report)).isEqualTo(Code.ENDPOINT_UNREACHABLE);
    assertThat(report.toString()).contains("verified");
  }

  @ParameterizedTest
  @CsvSource({"127.0.0.10, true", "127.0.0.20, false"})
  void run_onlyClusterInfoIsSilent_failsOnlyForALostMaster(String address, boolean fails) {
    survivor.file(ADMIN, kubeconfig(SURVIVOR.address()));
    serves(survivor, SURVIVOR.address());
    cluster.put("/api/v1/namespaces/kube-public/configmaps/cluster-info", "{'data': {}}");
    cluster
        .at("/api/v1/namespaces/kube-public/configmaps/cluster-info")
        .getAsJsonObject("data")
        .addProperty("kubeconfig", kubeconfig(address));

    Report report = book().run();

    assertThat(report.failure() != null).isEqualTo(fails);
    assertThat(report.remaining()).singleElement().asString().contains(address);
  }

  @Test
  void run_survivorHasNoKubeconfig_saysThatNothingWasTried() {
    survivor.file(ADMIN, "{ not YAML");

    assertThat(book().run().orThrow().remaining())
        .singleElement()
        .asString()
        .contains("found no kubeconfig on master-1");
  }

  private static Code code(Report report) {
    return catchThrowableOfType(RecoveryException.class, report::orThrow).code();
  }

  private Runbook book() {
    Runbook.Builder book = Runbook.named("r").journal(folder.resolve("journal")).clock(clock);
    book.step("endpoint", check());
    return book.build();
  }

  private EndpointCheck check() {
    return EndpointCheck.on(cluster.client(), SURVIVOR, List.of(survivor, fresh), List.of(LOST));
  }

  private void serves(FakeHost host, String address) {
    host.listens(address, closed.getLocalPort(), server.getAddress().getPort());
  }

  private String kubeconfig(String host) {
    return """
    current-context: it
    contexts: [{name: it, context: {cluster: own}}]
    clusters:
    - {name: other, cluster: {server: 'https://127.0.0.77:1'}}
    - {name: own, cluster: {server: 'https://%s:%d', certificate-authority-data: %s}}
    """
        .formatted(
            host,
            closed.getLocalPort(),
            Base64.getEncoder().encodeToString(authority.getBytes(UTF_8)));
  }

  @Test
  void findDependencies_kubeletTalksToOneOtherMaster_namesThatMaster() {
    Master own = new Master("a", "192.0.2.1");
    Master other = new Master("b", "192.0.2.2");
    String config = "clusters: [{name: c, cluster: {server: 'https://%s:6443'}}]";
    FakeHost files =
        FakeHost.named("a")
            .file("/etc/kubernetes/admin.conf", config.formatted(own.address()))
            .file("/etc/kubernetes/kubelet.conf", config.formatted(other.address()));

    assertThat(
            EndpointCheck.on(new ApiClient(), own, List.of(files), List.of(other))
                .findDependencies())
        .isEqualTo(Map.of("192.0.2.2:6443", List.of(other)));
  }

  @Test
  void carryOut_shownPlan_runs() {
    survivor.file(ADMIN, kubeconfig(SURVIVOR.address()));
    serves(survivor, SURVIVOR.address());

    PlanContract.by(clock).assertRunsReadOnly("EndpointCheck", this::check);
  }
}
