package io.clusterrecovery.k8s;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.Change;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.k8s.internal.csr.CsrExecution;
import io.clusterrecovery.k8s.internal.csr.Kubelet;
import io.clusterrecovery.k8s.internal.csr.RequestFixture;
import io.clusterrecovery.testkit.FakeHost;
import java.security.KeyPair;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An approver leaves alone the requests and kubelets that need nothing from it. */
class UnplannedCsrChangesTest extends ReadmissionSetup {
  private final RunContext run = run();
  private final FakeHost host = FakeHost.named(IP);

  @Test
  void readmit_healthyNodeAsksAfterThePlan_isNotApproved() {
    reporting();
    silent("worker-0", "10.0.2.1");
    kubelet("worker-0", "10.0.2.1").asksForClient();
    Prepared<CsrReport> planned = readmitting(NODE, "worker-0").build().prepare(run);
    api.add(RequestFixture.serving(NODE, IP).named("late"));

    assertThatThrownBy(() -> planned.act().apply(run)).hasMessageContaining("Run the step again");

    assertThat(api.approved()).containsExactly("client-of-worker-0", "serving-of-worker-0");
  }

  @Test
  void readmit_reportingKubeletHasALeftoverKey_isNotGivenItsCertificate() {
    reporting();
    KeyPair key = Keys.p256();
    host.on("")
        .prints(
            "kubelet 100 100 1001\nkey kubelet-client-recovery.key %s -\n".formatted(digest(key)));
    api.add(RequestFixture.client(NODE, key).named("earlier")).approveByCluster("earlier");
    api.add(RequestFixture.serving(NODE, IP).named("serving"));

    run.carryOut(readmitting().readmitNode(NODE, host).build());

    assertThat(run.changed())
        .extracting(Change::id)
        .containsExactly("approve-csr/master-3/serving");
  }

  @Test
  void approve_nodeThatThisRunHasFinishedAsksAgain_isNotApproved() {
    run.once(CsrExecution.ISSUED + "master-4", () -> "yes");
    kubelet("master-4", "10.0.1.14").asksForClient();
    Kubelet.on(api, NODE, IP).asksForClient();

    var _ =
        approver()
            .expectNode("master-4", "10.0.1.14")
            .rivalWait(Duration.ofSeconds(1))
            .build()
            .prepare(run)
            .act()
            .apply(run);

    assertThat(api.approved()).containsExactly("client-of-master-3", "serving-of-master-3");
  }

  @ParameterizedTest
  @CsvSource({"0, true", "1, false"})
  void approve_kubeletHasNotAsked_isRestartedOnlyIfItHasRunForAWhile(
      int statusOfTheAgeTest, boolean restarted) {
    host.on("").prints("kubelet 100 100 2\n");
    host.on("etimes").fails(statusOfTheAgeTest, "");

    assertThat(outcome(approver(host).clientLimit(Duration.ofSeconds(5))))
        .isEqualTo("WAIT_TIMED_OUT");

    assertThat(host.texts().stream().anyMatch(text -> text.contains("systemctl stop kubelet")))
        .isEqualTo(restarted);
  }

  private void reporting() {
    node(NODE, IP, "True");
    lease(NODE, ALWAYS_FRESH);
    kubelet(NODE, IP);
  }
}
