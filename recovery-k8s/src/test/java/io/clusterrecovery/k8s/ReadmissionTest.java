package io.clusterrecovery.k8s;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.clusterrecovery.Change;
import io.clusterrecovery.Command;
import io.clusterrecovery.CommandResult;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.k8s.internal.api.ListedObjects;
import io.clusterrecovery.k8s.internal.csr.Kubelet;
import io.clusterrecovery.k8s.internal.csr.RequestFixture;
import io.clusterrecovery.testkit.FakeClock;
import io.clusterrecovery.testkit.internal.contract.PlanContract;
import java.security.KeyPair;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReadmissionTest extends ReadmissionSetup {
  private static final KeyPair MADE = Keys.p256();
  private static final KeyPair OLD = Keys.p256();
  private boolean keyMade;
  private boolean installed;

  @Test
  void approve_mastersAndWorkers_comeInOrderAndADeadOneIsNamed() {
    silent("worker-0", "10.0.2.1");
    silent("worker-1", "10.0.2.2");
    silent("worker-2", "10.0.2.3");
    silent(NODE, IP);
    kubelet("worker-1", "10.0.2.2").asksForClient();
    kubelet("worker-2", "10.0.2.3").asksForClient();
    kubelet(NODE, IP).asksForClient();
    RunContext run = run();

    CsrReport report = run.carryOut(readmitting("worker-0", "worker-1", NODE).build());

    assertThat(run.changed())
        .extracting(Change::id)
        .containsExactly(
            "approve-csr/master-3/client",
            "approve-csr/master-3/serving",
            "approve-csr/worker-1/client",
            "approve-csr/worker-1/serving");
    assertThat(report.nodes()).containsExactly(NODE, "worker-1");
    assertThat(report.leftPending()).extracting(JudgedRequest::node).containsExactly("worker-2");
    assertThat(run.remaining())
        .singleElement()
        .asString()
        .startsWith("The node worker-0 stays silent");
    assertThat(report.changed()).isEqualTo(run.changed());
    assertThat(report.remaining()).isEqualTo(run.remaining());
    assertThat(report.toString()).contains("The node worker-0 stays silent");
    assertThat(run().plan(readmitting("worker-1", NODE).build()).satisfied()).isTrue();
  }

  /** The requests have different keys, and are named after their age in minutes. */
  @ParameterizedTest
  @CsvSource({
    "stale,   1,        csr-1, ok",
    "stale,   31 16 1,  csr-1, ok",
    "stale,   5 1,      '',    CSR_AMBIGUOUS",
    "stale,   16 3,     '',    CSR_AMBIGUOUS",
    "stale,   16,       '',    VERIFICATION_FAILED",
    "fresh,   1,        '',    ok",
    "missing, 1,        '',    VERIFICATION_FAILED"
  })
  void approve_clientRequests_passOnlyAloneAndWithAStaleLease(
      String lease, String ages, String approved, String outcome) {
    node(NODE, IP, lease.equals("fresh") ? "True" : "Unknown");
    if (!lease.equals("missing")) {
      lease(NODE, lease.equals("fresh") ? ALWAYS_FRESH : WEEKS_AGO);
    }
    kubelet(NODE, IP);
    for (String age : ages.split(" ", -1)) {
      api.add(
          RequestFixture.client(NODE, Keys.p256())
              .named("csr-" + age)
              .created(FakeClock.START.minus(Duration.ofMinutes(Long.parseLong(age)))));
    }

    assertThat(outcome(readmitting(NODE))).isEqualTo(outcome);
    assertThat(
            api.approved().stream()
                .filter(name -> name.startsWith("csr-"))
                .collect(Collectors.joining()))
        .isEqualTo(approved);
  }

  @Test
  void approve_rivalsAreDeletedAsAdvised_succeeds() {
    silent(NODE, IP);
    Kubelet kubelet = kubelet(NODE, IP).asksForClient();
    api.add(RequestFixture.client(NODE).named("forged"));
    assertThat(run().plan(readmitting(NODE).build()).warnings())
        .anyMatch(text -> text.contains("different keys"));
    assertThat(failure(RecoveryException.class, readmitting(NODE)).found())
        .contains("forged", "client-of-" + NODE);

    api.requests.clear();
    kubelet.asksForClient();

    assertThat(outcome(readmitting(NODE))).isEqualTo("ok");
  }

  /** A living kubelet whose clock is weeks behind has an old lease too. */
  @ParameterizedTest
  @CsvSource({"true, 0", "false, 2"})
  void approve_oldLeaseOfAReadyNode_isStaleOnlyIfItStaysTheSame(boolean renews, int approvals) {
    node(NODE, IP, "True");
    lease(NODE, WEEKS_AGO);
    kubelet(NODE, IP).asksForClient();
    if (renews) {
      api.beforeEachList =
          any -> lease(NODE, WEEKS_AGO.plusSeconds(clock.elapsed().toSeconds() / 10 * 10));
    }

    run()
        .carryOut(
            CsrApprover.on(api.client())
                .feeds(ListedObjects::new)
                .readmitNode(NODE)
                .servingLimit(Duration.ofSeconds(40))
                .build());

    assertThat(api.approved()).hasSize(approvals);
  }

  @Test
  void approve_nodeClaimsAnotherAddressAfterThePlan_needsANewPlan() {
    silent(NODE, IP);
    kubelet(NODE, "10.0.9.9").asksForClient();

    assertThat(outcome(readmitting(NODE))).isEqualTo("CSR_HELD");
    assertThat(api.approved()).containsExactly("client-of-" + NODE);
    assertThat(run().plan(readmitting(NODE).build()).details()).contains("10.0.9.9");
    assertThat(outcome(readmitting(NODE))).isEqualTo("ok");
  }

  @Test
  void approve_requestIssuedBeforeTheShutdown_isNoRival() {
    silent(NODE, IP);
    api.add(RequestFixture.client(NODE).named("earlier").created(WEEKS_AGO.minusSeconds(60)))
        .approveByCluster("earlier");
    kubelet(NODE, IP).asksForClient();

    assertThat(outcome(readmitting(NODE))).isEqualTo("ok");
  }

  @ParameterizedTest
  @CsvSource({
    "expired certificate, ok, 2",
    "no certificate, ok, 2",
    "valid certificate, VERIFICATION_FAILED, 0"
  })
  void approve_withHost_takesOnlyTheKeyThatIsMadeThere(
      String state, String outcome, int approvals) {
    silent(NODE, IP);
    kubelet(NODE, IP);
    api.add(RequestFixture.client(NODE).named("forged"));
    api.add(RequestFixture.client(NODE, OLD).named("old-key"));

    assertThat(outcome(readmitting().readmitNode(NODE, host(state)))).isEqualTo(outcome);
    assertThat(api.approved()).hasSize(approvals).doesNotContain("forged", "old-key");
    assertThat(installed).isEqualTo(approvals > 0);
  }

  @Test
  void approve_expiredOnTheHostWithoutTheSetting_makesNoKeyAndWarns() {
    silent(NODE, IP);
    kubelet(NODE, IP).asksForClient();
    CsrApprover.Builder approver =
        approver(host("expired certificate")).clientLimit(Duration.ofSeconds(1));

    assertThat(run().plan(approver.build()).warnings())
        .singleElement()
        .asString()
        .contains("old-host-lost");
    assertThat(outcome(approver)).isEqualTo("WAIT_TIMED_OUT");
    assertThat(keyMade).isFalse();
  }

  @Test
  void plan_kubeletAsksMeanwhile_keepsItsFingerprint() {
    silent(NODE, IP);
    Plan before = run().plan(readmitting(NODE).build());
    kubelet(NODE, IP).asksForClient();

    assertThat(run().carryOut(readmitting(NODE).build(), before).nodes()).containsExactly(NODE);
  }

  @Test
  void settings_wrong_areRefusedEarly() {
    silent(NODE, IP);
    api.denied.add("create");

    assertThat(outcome(readmitting("typo"))).isEqualTo("CSR_HELD");
    assertThat(outcome(readmitting().readmitNode(NODE, host("")))).isEqualTo("API_ACCESS_DENIED");
    assertThatThrownBy(() -> readmitting(NODE).expectNode("new", IP).build())
        .hasMessageContaining("another approver");
  }

  @Test
  void survey_requestsForDeadAndLivingNodes_listsOnlyKubeletsThatWait() {
    silent(NODE, IP);
    silent("worker-dead", "10.0.2.1");
    for (String name : List.of("worker-well", "worker-serving")) {
      node(name, name.equals("worker-well") ? "10.0.2.3" : "10.0.2.2", "True");
      lease(name, ALWAYS_FRESH);
    }
    List.of(NODE, "worker-dead", "worker-well", "stranger")
        .forEach(name -> api.add(RequestFixture.client(name).named(name)));
    api.add(RequestFixture.serving("worker-serving", "10.0.2.2"));
    api.add(
        RequestFixture.serving("worker-well", IP)
            .signer("kubernetes.io/kube-apiserver-client")
            .named("ovn"));
    RemoteHost master = mock();
    when(master.run(any()))
        .thenReturn(new CommandResult(0, "open " + IP + "\n", "", Duration.ZERO));

    NodeSurvey survey = NodeSurvey.take(api.client(), master);

    assertThat(survey.readmittable()).containsOnlyKeys(NODE, "worker-serving");
    assertThat(survey.waiting()).containsExactly(NODE, "worker-serving");
    assertThat(survey.silent()).containsExactly(NODE, "worker-dead");
    assertThat(survey.otherRequests()).containsExactly("ovn");
  }

  @Test
  void approve_shownPlan_runs() {
    silent(NODE, IP);
    kubelet(NODE, IP).asksForClient();

    PlanContract.by(clock).assertRuns("CsrApprover", () -> readmitting(NODE).build());
  }

  @Test
  void approve_oneNodeWasReadmittedSinceThePlan_readmitsTheOther() {
    silent(NODE, IP);
    silent("worker-1", "10.0.2.2");
    kubelet(NODE, IP).asksForClient();
    kubelet("worker-1", "10.0.2.2").asksForClient();

    assertThat(
            PlanContract.by(clock)
                .assertRunsAfter(
                    readmitting(NODE, "worker-1").build(),
                    () -> run().carryOut(readmitting(NODE).build())))
        .containsExactly("approve-csr/worker-1/client", "approve-csr/worker-1/serving");
  }

  @Test
  void approve_nodeHasAnotherAddressSinceThePlan_isDrift() {
    silent(NODE, IP);

    PlanContract.by(clock)
        .assertDriftsAfter(readmitting(NODE).build(), () -> silent(NODE, "10.0.1.99"));
  }

  @Test
  void approve_warningNamesAFurtherNodeSinceThePlan_isDrift() {
    silent(NODE, IP);
    silent("worker-1", "10.0.2.2");
    Plan shown =
        run().plan(readmitting("worker-1").readmitNode(NODE, host("expired certificate")).build());

    assertThat(shown.changes()).isNotEmpty();
    assertThatThrownBy(() -> run().carryOut(readmitting("worker-1", NODE).build(), shown))
        .hasMessageContaining("has changed since the plan");
  }

  private RemoteHost host(String state) {
    RemoteHost host = mock();
    when(host.name()).thenReturn(IP);
    when(host.run(any()))
        .thenAnswer(
            call -> new CommandResult(0, answer(call.getArgument(0), state), "", Duration.ZERO));
    return host;
  }

  private String answer(Command command, String state) {
    String script = HostScripts.nameOf(command);
    if (script.equals("kubelet-key.sh")) {
      keyMade = true;
      return Pkcs10s.pem(MADE, RequestFixture.subject(NODE));
    }
    installed |= script.equals("kubelet-certificate.sh");
    String look =
        "kubelet 100 100 1001\nkey kubelet-client-current.pem %s -\n"
            .formatted(digest(installed ? MADE : OLD));
    return installed
        ? look
        : look
            + state
            + (keyMade ? "\nkey kubelet-client-recovery.key %s -\n".formatted(digest(MADE)) : "\n");
  }
}
