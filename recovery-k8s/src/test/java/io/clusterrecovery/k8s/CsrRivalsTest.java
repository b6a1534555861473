package io.clusterrecovery.k8s;

import static io.clusterrecovery.k8s.CsrGoalTest.serving;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Code;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.StepFailedException;
import io.clusterrecovery.k8s.internal.api.JsonDocument;
import io.clusterrecovery.k8s.internal.csr.Kubelet;
import io.clusterrecovery.k8s.internal.csr.RequestFixture;
import io.clusterrecovery.testkit.FakeClock;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Several requests of one node. */
class CsrRivalsTest extends ApproverSetup {
  @ParameterizedTest
  @CsvSource({
    "csr-a,      15, newest",
    "csr-a,      14, ",
    "node-csr-a, 15, ",
  })
  void approve_kubeletAskedAgain_approvesTheNewestOnceTheOlderIsGivenUp(
      String older, int minutes, String approved) {
    clock.advance(Duration.ofMinutes(minutes));
    api.add(RequestFixture.client(NODE, Keys.p256()).named(older));
    api.add(RequestFixture.client(NODE).named("newest").created(clock.now()));
    api.afterApproval = csr -> api.issue("newest");
    if (approved == null) {
      RefusedException refused = failure(RefusedException.class, approver());
      assertThat(refused.code()).isEqualTo(Code.CSR_AMBIGUOUS);
      assertThat(refused.found()).contains(older, "newest");
      assertThat(api.writes()).isEmpty();
    } else {
      run().carryOut(approver().build());
      assertThat(api.approved()).containsExactly(approved);
    }
  }

  @Test
  void approve_rivalComesWithinTheWait_approvesNeither() {
    Kubelet.on(api, NODE, IP).asksForClient();
    api.beforeEachList =
        now -> {
          if (clock.elapsed().toSeconds() == 5) {
            now.requests.computeIfAbsent(
                "rival", n -> RequestFixture.client(NODE, Keys.p256()).named(n).document());
          }
        };
    RefusedException refused = failure(RefusedException.class, approver());
    assertThat(refused.code()).isEqualTo(Code.CSR_AMBIGUOUS);
    assertThat(api.writes()).isEmpty();
  }

  @Test
  void approve_oneNamedAmongSeveral_approvesThatOneAndSaysSo() {
    Kubelet.on(api, NODE, IP).asksForClient();
    api.add(RequestFixture.client(NODE, Keys.p256()).named("rival"));
    CsrApprover approver = approver().approveRequest("client-of-master-3").build();
    assertThat(run().plan(approver).forced()).containsExactly("approveRequest(client-of-master-3)");
    CsrReport report = run().carryOut(approver);
    assertThat(api.approved()).doesNotContain("rival").hasSize(2);
    assertThat(report.forced()).containsExactly("approveRequest(client-of-master-3)");
  }

  @Test
  void approve_namedOneThatBreaksARule_isHeldAllTheSame() {
    api.add(RequestFixture.client(NODE).by("mallory", List.of()).named("forged"));
    CsrApprover.Builder approver =
        approver().approveRequest("forged").clientLimit(Duration.ofMinutes(1));
    assertThat(failure(RefusedException.class, approver).code()).isEqualTo(Code.WAIT_TIMED_OUT);
    assertThat(api.writes()).isEmpty();
  }

  @Test
  void approve_newKeyAfterApproval_isHeldAsTheRivalOfTheApproved() {
    api.afterApproval =
        csr -> {
          api.issue("first");
          api.add(
              RequestFixture.client(NODE, Keys.p256())
                  .named("after-restart")
                  .created(clock.now().plusSeconds(1)));
        };
    api.add(RequestFixture.client(NODE).named("first"));
    StepFailedException failed = failure(StepFailedException.class, approver());
    assertThat(failed.code()).isEqualTo(Code.CSR_AMBIGUOUS);
    assertThat(failed).hasMessageContaining("after-restart");
    assertThat(api.approved()).containsExactly("first");
  }

  /** As it does after 15 minutes without an approval, and when its addresses change. */
  @Test
  void approve_nodeAskedForServingThreeTimes_approvesTheNewestAtOnce() {
    Kubelet.on(api, NODE, IP);
    for (int i = 0; i < 3; i++) {
      api.add(serving("serving-" + i, IP).created(FakeClock.START.plusSeconds(i)));
    }
    CsrReport report = run().carryOut(approver().build());
    assertThat(api.approved()).containsExactly("serving-2");
    assertThat(clock.elapsed()).isLessThan(Duration.ofSeconds(2));
    assertThat(report.leftPending())
        .extracting(r -> r.decision().toString())
        .allMatch(why -> why.contains("asked again since then"));
  }

  @Test
  void approve_nodeAsksForServingAgainAfterTheApproval_approvesThatToo() {
    api.afterApproval =
        csr -> {
          api.issue(JsonDocument.text(csr, "metadata", "name"));
          api.requests.computeIfAbsent(
              "second", n -> serving(n, IP).created(FakeClock.START.plusSeconds(1)).document());
        };
    api.add(serving("first", IP));
    run().carryOut(approver().build());
    assertThat(api.approved()).containsExactly("first", "second");
  }
}
