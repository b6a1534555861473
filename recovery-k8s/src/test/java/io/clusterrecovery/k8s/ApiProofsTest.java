package io.clusterrecovery.k8s;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.Code;
import io.clusterrecovery.Link;
import io.clusterrecovery.Link.State;
import io.clusterrecovery.Master;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import io.clusterrecovery.k8s.internal.csr.FakeApi;
import io.clusterrecovery.k8s.internal.nodes.LeaderLock;
import io.clusterrecovery.k8s.internal.nodes.LeaseProofs;
import io.clusterrecovery.k8s.internal.shared.ApiProofs;
import io.clusterrecovery.testkit.FakeClock;
import io.clusterrecovery.testkit.FakeHost;
import io.kubernetes.client.openapi.ApiClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ApiProofsTest {
  private static final Master MASTER = new Master("m0", "10.0.0.1");

  @AutoClose private final FakeApi api = new FakeApi(new FakeClock());
  private final ApiProofs proofs = ApiProofs.on(api.client(), MASTER, FakeHost.named("m0"));
  private final LeaseProofs leases = new LeaseProofs(KubeApi.of(api.client()), MASTER);

  @ParameterizedTest
  @CsvSource({"401, UNKNOWN", "403, UNKNOWN", "429, UNKNOWN", "500, NOT_READY", "-1, NOT_READY"})
  void prove_readyzFails_tellsADenialFromANo(int status, State state) {
    api.fault = call -> status;

    assertThat(proofs.prove(Duration.ofSeconds(30))).extracting(Link::state).containsExactly(state);
  }

  @Test
  void checkWorkerLeases_readyWorkerHasStoppedRenewing_isNamed() {
    putLease("kube-node-lease", "m0", "m0", 1);
    putLease("kube-node-lease", "w0", "w0", 10);
    putLease("kube-node-lease", "w1", "w1", 60);
    putLease("kube-node-lease", "not-ready", "not-ready", 60);
    List<String> unproven = new ArrayList<>();

    proofs.checkWorkerLeases(Set.of("w0", "w1", "without-lease"), unproven::add);

    assertThat(unproven)
        .containsExactly("the Ready workers report (the leases of w1 have run out)");
  }

  @Test
  void prove_readyOnlyForAnAnonymousUser_isUnknown() {
    api.fault = call -> call.endsWith("/readyz") ? 200 : 403;

    assertThat(proofs.prove(Duration.ofSeconds(30)))
        .extracting(Link::state)
        .containsExactly(State.UNKNOWN);
  }

  @Test
  void prove_serverStaysSilent_isUnknown() throws IOException {
    try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      ApiClient client = new ApiClient().setBasePath("http://127.0.0.1:" + silent.getLocalPort());

      assertThat(ApiProofs.on(client, MASTER, FakeHost.named("m0")).prove(Duration.ofMillis(50)))
          .extracting(Link::state)
          .containsExactly(State.UNKNOWN);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "kube-system, m0.example_1, 15, PROVEN, true",
    "kube-system, m01_1, 15, PROVEN, false",
    "kube-system, m0_1, 16, NOT_READY, false",
    "kube-system, '', 1, NOT_READY, false",
    "openshift-kube-scheduler, m1_1, 1, PROVEN, false",
    "elsewhere, m0_1, 1, UNDEFINED, false"
  })
  void scheduler_isProvenByALeaseThatHasNotRunOut(
      String namespace, String holder, int age, State state, boolean own) {
    putLease(namespace, "kube-scheduler", holder, age);

    assertThat(leases.scheduler().state()).isEqualTo(state);
    assertThat(leases.scheduler().renewed().isPresent()).isEqualTo(own);
  }

  @ParameterizedTest
  @CsvSource({"True, 1, PROVEN", "True, 99, NOT_READY", "False, 1, NOT_READY"})
  void node_underAnotherName_needsReadyAndALease(String ready, int age, State state) {
    api.put(
        "/api/v1/nodes/other",
        "{metadata: {name: other}, status: {conditions: [{type: Ready, status: '%s'}], addresses: [{type: InternalIP, address: '10.0.0.1'}]}}"
            .formatted(ready));
    putLease("kube-node-lease", "other", "other", age);

    assertThat(leases.node().state()).isEqualTo(state);
  }

  @ParameterizedTest
  @CsvSource({
    "kube-system/endpoints, 1, PROVEN",
    "openshift-kube-scheduler/configmaps, 1, PROVEN",
    "kube-system/configmaps, 16, NOT_READY"
  })
  void scheduler_withoutALease_isProvenByTheOlderLock(String place, int age, State state) {
    api.put(
        "/api/v1/namespaces/%s/kube-scheduler".formatted(place),
        "{metadata: {annotations: {'%s': \"{holderIdentity: m0_1, leaseDurationSeconds: 15, renewTime: '%s'}\"}}}"
            .formatted(LeaderLock.ANNOTATION, FakeClock.START.minusSeconds(age)));

    assertThat(leases.scheduler().state()).isEqualTo(state);
  }

  @ParameterizedTest
  @CsvSource({"v1.13.4+cb455d664, 9, PROVEN", "v1.13.4, 41, NOT_READY", "v1.14.6, 9, NOT_READY"})
  void node_withoutALease_isProvenByTheHeartbeatOfAnOldKubelet(
      String version, int age, State state) {
    api.put("/version", "{}");
    api.put(
        "/api/v1/nodes/m0",
        "{metadata: {name: m0}, status: {nodeInfo: {kubeletVersion: '%s'}, conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '%s'}]}}"
            .formatted(version, FakeClock.START.minusSeconds(age)));

    assertThat(leases.node().state()).isEqualTo(state);
  }

  @Test
  void findOtherMasters_apiServerTimesOut_doesNotBlameTheKubeconfig() {
    api.fault = call -> 504;

    assertThatThrownBy(() -> proofs.findOtherMasters(List.of(MASTER)))
        .hasMessageContaining(Code.API_UNREACHABLE.name())
        .hasMessageContaining("Give the API server a minute")
        .hasMessageNotContaining("kubeconfig");
  }

  @Test
  void findOtherMasters_withoutPermission_isRefusedUntilItIsGiven() {
    api.put("/api/v1/nodes/m2", "{metadata: {name: m2}}");
    api.fault = call -> 403;
    assertThatThrownBy(() -> proofs.findOtherMasters(List.of(MASTER)))
        .hasMessageContaining(Code.API_ACCESS_DENIED.name())
        .hasMessageContaining("may list Nodes");
    assertThat(leases.node().state()).isEqualTo(State.UNKNOWN);

    api.fault = call -> null;
    assertThat(proofs.findOtherMasters(List.of(MASTER)))
        .isEqualTo(Map.of(new Master("m2", ""), false));
  }

  @Test
  void findBlockingWebhooks_readFails_givesTheReason() {
    api.fault = call -> call.contains("admissionregistration") ? 504 : 200;
    List<String> reasons = new ArrayList<>();

    assertThat(proofs.findBlockingWebhooks(reasons::add)).isEmpty();
    assertThat(reasons).singleElement().asString().contains("504");
  }

  private void putLease(String namespace, String name, String holder, int age) {
    api.put(
        "/apis/coordination.k8s.io/v1/namespaces/%s/leases/%s".formatted(namespace, name),
        "{metadata: {name: '%s'}, spec: {holderIdentity: '%s', leaseDurationSeconds: 15, renewTime: '%s'}}"
            .formatted(name, holder, FakeClock.START.minusSeconds(age)));
  }
}
