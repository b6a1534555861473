package io.clusterrecovery.k8s;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Change;
import io.clusterrecovery.Plan;
import io.clusterrecovery.k8s.internal.api.JsonDocument;
import io.clusterrecovery.k8s.internal.csr.Kubelet;
import io.clusterrecovery.k8s.internal.csr.RequestFixture;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Clusters whose kubelets make serving requests, and those whose kubelets don't. */
class ServingRequestsTest extends ApproverSetup {
  private static final String LEASES =
      "/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases";
  private static final String CONFIGURATION = "/api/v1/nodes/master-0/proxy/configz";

  @BeforeEach
  void issue() {
    api.afterApproval = csr -> api.issue(JsonDocument.text(csr, "metadata", "name"));
  }

  @Test
  void approve_kubeadmWithDefaults_isDoneWithTheClientCertificate() {
    alive("master-0", clock.now());
    configured("{}");
    api.add(RequestFixture.client(NODE).named("client"));
    CsrApprover approver = approver().build();
    Plan plan = run().plan(approver);
    assertThat(plan.changes())
        .extracting(Change::id)
        .containsExactly("approve-csr/master-3/client");
    assertThat(plan.notes())
        .contains(
            "No serving certificate requests of master-3 are awaited: the kubelet of master-0 has"
                + " serverTLSBootstrap off.");
    run().carryOut(approver);
    assertThat(clock.elapsed()).isLessThan(Duration.ofSeconds(12));
  }

  /** With kubeadm's defaults, the controllers approve client requests by themselves. */
  @Test
  void approve_clusterApprovesByItself_takesThatAsDone() {
    alive("master-0", clock.now());
    configured("{}");
    api.beforeEachList =
        now -> {
          if (clock.elapsed().toSeconds() == 5 && now.requests.isEmpty()) {
            now.add(RequestFixture.client(NODE).named("client"));
            now.approveByCluster("client");
          }
        };
    CsrReport report = run().carryOut(approver().build());
    assertThat(report.approved()).isEmpty();
    assertThat(report.ofNode(NODE))
        .extracting(JudgedRequest::approval)
        .containsExactly("approved by somebody else (AutoApproved: by a test)");
    assertThat(api.writes()).isEmpty();
    assertThat(run().plan(approver().build()).satisfied()).isTrue();
  }

  @Test
  void approve_foreignServingRequestFromBeforeTheKubelet_awaitsNoOtherOne()
      throws InterruptedException {
    api.add(RequestFixture.serving(NODE, "192.0.2.66").named("foreign"));
    clock.pause(Duration.ofSeconds(30));
    alive("master-0", clock.now());
    configured("{}");
    api.add(RequestFixture.client(NODE).named("client"));
    api.approveByCluster("client");

    CsrReport report = run().carryOut(approver().servingLimit(Duration.ofSeconds(5)).build());

    assertThat(report.leftPending()).extracting(JudgedRequest::name).containsExactly("foreign");
    assertThat(api.writes()).isEmpty();
  }

  @Test
  void approve_clusterHasApprovedSinceThePlan_goesOn() {
    alive("master-0", clock.now());
    configured("{}");
    api.add(RequestFixture.client(NODE).named("client"));
    CsrApprover approver = approver().build();
    Plan before = run().plan(approver);
    api.approveByCluster("client");

    assertThat(approver.approve(before).approved()).isEmpty();
  }

  @Test
  void plan_kubeletsAskForServing_awaitsThat() {
    alive("master-0", clock.now());
    configured("{'serverTLSBootstrap': true}");
    assertThat(run().plan(approver().build()).notes())
        .contains(
            "Serving certificate requests of master-3 are awaited: the kubelet of master-0 has"
                + " serverTLSBootstrap on.");
  }

  @Test
  void plan_kubeletHasNoCertificateYet_showsThatItAsks() {
    alive("master-0", clock.now());
    api.unreachable.put(
        CONFIGURATION, "error trying to reach service: remote error: tls: internal error");
    assertThat(run().plan(approver().build()).notes())
        .anyMatch(
            note -> note.startsWith("Serving certificate requests of master-3 are awaited: "));
  }

  @Test
  void plan_onlyDeadKubeletsInTheSnapshot_asksNone() {
    alive("master-0", clock.now().minus(Duration.ofHours(1)));
    configured("{}");
    assertThat(run().plan(approver().build()).notes()).anyMatch(note -> note.contains("for 60 s"));
    assertThat(api.calls).noneMatch(call -> call.contains("configz"));
  }

  @Test
  void approve_nothingTells_awaitsAServingRequestForAMinute() {
    api.add(RequestFixture.client(NODE).named("client"));
    CsrReport report = run().carryOut(approver().build());
    assertThat(report.approved()).hasSize(1);
    assertThat(clock.elapsed()).isBetween(Duration.ofSeconds(60), Duration.ofSeconds(80));
  }

  @Test
  void approve_openShift_acceptsItsNodeBootstrapper() {
    api.put("/apis/config.openshift.io", "{}");
    Kubelet.on(api, NODE, IP);
    api.add(RequestFixture.client(NODE).byNodeBootstrapper().named("client"));
    run().carryOut(approver().build());
    assertThat(api.approved()).containsExactly("client", "serving-of-master-3");
  }

  @Test
  void plan_rke2_hasNothingToApprove() {
    String version = "{'gitVersion': 'v1.34.1+rke2r1'}";
    api.put("/version", version);
    alive("master-0", clock.now());
    configured("{}");
    assertThat(run().plan(approver().build()).satisfied()).isTrue();
  }

  private void alive(String node, Instant renewed) {
    String leases =
        "{'items': [{'metadata': {'name': '%s'}, 'spec': {'renewTime': '%s'}}]}"
            .formatted(node, renewed);
    api.put(LEASES, leases);
  }

  private void configured(String kubelet) {
    api.put(CONFIGURATION, "{'kubeletconfig': " + kubelet + "}");
  }
}
