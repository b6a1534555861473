package io.clusterrecovery.testkit.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.Code;
import io.clusterrecovery.Event;
import io.clusterrecovery.Master;
import io.clusterrecovery.Outcome;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.Report;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.RunbookPlan;
import io.clusterrecovery.k8s.CsrApprover;
import io.clusterrecovery.site.RecoverySite;
import io.clusterrecovery.site.SitePlatform;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A caller puts the five operations into a runbook of its own. */
class ComposedRunbookTest {
  @TempDir Path folder;
  private InMemoryCluster cluster;
  private Path snapshot;
  private boolean isLost;

  @BeforeEach
  void start() {
    cluster = InMemoryCluster.start(folder, "m0", "m1", "m2");
    snapshot = cluster.saveSnapshot();
    cluster.create("m3", "m4", "stranger");
  }

  @Test
  void plan_plainStepsBehindARestore_showsTheirSettingsAndWhatCannotBeUndone() {
    RunbookPlan plan = afterRestore(approver("m3"), dns(), growth("m3")).build().plan();

    assertThat(plan.refusals()).isEmpty();
    assertThat(List.of(plan.toString(), plan.details(), plan.toJson()))
        .allSatisfy(text ->
            assertThat(text)
                .contains("expectNode: m3 at 10.0.0.13", "createdAfter: the restore", "add: m3 at")
                .doesNotContain("does not cover", "does not lead"));
    assertThat(plan.summary())
        .containsIgnoringWhitespaces("no undo approve the client certificate request of m3");
  }

  @Test
  void plan_newHostIsOff_refusesBeforeTheRestore() {
    cluster.lose("m3");
    Runbook book = afterRestore(dns(), growth("m3")).build();

    RunbookPlan plan = book.plan();

    assertThat(plan.refusals()).singleElement().asString().contains("m3");
    assertThatThrownBy(() -> book.run(plan)).isInstanceOf(RefusedException.class);
    assertThat(cluster.hasQuorum()).isFalse();
  }

  @Test
  void plan_growthBeforeItsRecordIsCorrected_warns() {
    assertThat(afterRestore(growth("m3"), dns()).build().plan().warnings())
        .anyMatch(warning -> warning.contains("etcd-1.cluster.test, which does not lead to"));
  }

  @Test
  void run_hostFailsAfterThePlan_theStepRefusesInItsTurn() {
    Runbook book =
        afterRestore(dns(), growth("m3"))
            .listener(event -> {
              if (event instanceof Event.StepStarted next && next.step().equals("grow etcd")) {
                cluster.lose("m3");
              }
            })
            .build();

    Report report = book.run(book.plan());

    assertThat(report.outcome()).isEqualTo(Outcome.REFUSED);
    assertThat(cluster.voters()).containsExactly("m0");
  }

  @Test
  void run_replacementBehindItsDnsUpdate_needsNoRestore() {
    cluster.lose("m1");
    Runbook.Builder steps = Runbook.named("replace").clock(cluster.clock());
    steps.step("dns", dns());
    steps.step(
        "grow",
        cluster
            .expander("m0")
            .replace("m1", "m3", cluster.peerUrl("etcd-1"), cluster.host("m3"))
            .build());
    RunbookPlan plan = steps.build().plan();

    steps.build().runAccepted(plan.fingerprint()).orThrow();

    assertThat(cluster.voters()).containsExactly("m0", "m2", "m3");
  }

  @Test
  void plan_createdAfterRestoreWithoutOne_refuses() {
    Runbook.Builder steps = Runbook.named("approve").clock(cluster.clock());
    steps.step("approve", approver("m3"));

    assertThat(List.of(steps.build().plan().refusals(), approver("m3").plan().refusals()))
        .allSatisfy(refusals ->
            assertThat(refusals).singleElement().asString().contains("createdAfter(…)"));
  }

  @Test
  void run_storedPlanOfAnotherNode_namesTheSetting() {
    String stored = afterRestore(approver("m3")).build().plan().toJson();

    assertThatThrownBy(
            () -> afterRestore(approver("stranger")).build().run(RunbookPlan.fromJson(stored)))
        .hasMessageContaining("before: expectNode: m3 at 10.0.0.13; now: expectNode: stranger");
  }

  @Test
  void runJustPlanned_planOfAnotherNode_approvesNobody() {
    RunbookPlan plan = afterRestore(approver("m3")).build().plan();

    Report report = afterRestore(approver("stranger")).build().runJustPlanned(plan);

    assertThat(report.failure()).hasFieldOrPropertyWithValue("code", Code.PLAN_DRIFTED);
    assertThat(cluster.awaitingApproval()).contains("m3", "stranger");
  }

  @Test
  void plan_lambdaWithoutInputs_warnsInEachForm() {
    Runbook.Builder alone = Runbook.named("alone");
    alone.step("approve", results -> approver("m3"));

    for (RunbookPlan plan : List.of(lambda("m3").build().plan(), alone.build().plan())) {
      RunbookPlan read = RunbookPlan.fromJson(plan.toJson());
      assertThat(
              List.of(
                  plan.toString(),
                  plan.summary(),
                  plan.details(),
                  plan.toJson(),
                  plan.warnings().toString(),
                  read.warnings().toString(),
                  read.summary()))
          .allSatisfy(text ->
              assertThat(text).containsIgnoringWhitespaces("does not cover the step 'approve'"));
    }
  }

  @Test
  void fingerprint_lambdaWithInputs_coversThemAndItsDescription() {
    RunbookPlan plan = lambda("m3").inputs("approve", "node m3").build().plan();

    assertThat(plan.toString()).contains("with node m3").doesNotContain("does not cover");
    assertThat(RunbookPlan.fromJson(plan.toJson()).fingerprint()).isEqualTo(plan.fingerprint());
    assertThat(
            List.of(
                lambda("m3").build(),
                lambda("m3").inputs("approve", "node stranger").build(),
                lambda("m3").inputs("approve", "node m3").describe("approve", "do more").build()))
        .allSatisfy(other -> {
          assertThat(other.plan().fingerprint()).isNotEqualTo(plan.fingerprint());
          assertThatThrownBy(() -> other.run(plan))
              .hasFieldOrPropertyWithValue("code", Code.PLAN_DRIFTED);
        });
    lambda("m3").inputs("approve", "node m3").build().runAccepted(plan.fingerprint()).orThrow();
    assertThat(cluster.awaitingApproval()).containsExactly("m4", "stranger");
  }

  @Test
  void fingerprint_onlyLambdas_coversTheirInputs() {
    UnaryOperator<String> fingerprint =
        node -> {
          Runbook.Builder steps = Runbook.named("alone");
          steps.step("approve", results -> approverOfALambda(node));
          return steps.inputs("approve", node).build().plan().fingerprint();
        };

    assertThat(fingerprint.apply("m3"))
        .isEqualTo(fingerprint.apply("m3"))
        .isNotEqualTo(fingerprint.apply("stranger"));
  }

  @Test
  void resume_lambdaWithOtherInputs_needsANewAcceptance() {
    Runbook first = stoppingBeforeApproval(lambda("m3").inputs("approve", "m3"));
    first.run(first.plan());
    Runbook other = journaled(lambda("stranger").inputs("approve", "stranger"));

    assertThat(other.needsAcceptance(other.planResume())).isTrue();
    assertThat(other.resume().failure()).hasFieldOrPropertyWithValue("code", Code.PLAN_DRIFTED);
    assertThat(cluster.awaitingApproval()).contains("stranger");
    other.resume(other.planResume()).orThrow();
    assertThat(cluster.awaitingApproval()).containsExactly("m3", "m4");
  }

  @Test
  void resume_otherStepsOrOverrides_needsANewAcceptance() {
    Runbook first = stoppingBeforeApproval(afterRestore(approver("m3"), dns()));
    first.run(first.plan());
    Runbook.Builder more = afterRestore(approver("m3"), dns());
    more.step("approve another", approver("stranger"));
    RecoveryStep<?> forced =
        cluster
            .approver()
            .expectNode("m3", "10.0.0.13")
            .createdAfterRestore()
            .allowNewest()
            .build();

    for (Runbook.Builder steps :
        List.of(more, afterRestore(approver("m3")), afterRestore(forced, dns()))) {
      Runbook other = journaled(steps);
      assertThat(other.needsAcceptance(other.planResume())).isTrue();
      assertThatThrownBy(() -> other.resume().orThrow())
          .hasFieldOrPropertyWithValue("code", Code.PLAN_DRIFTED);
    }
    assertThat(cluster.awaitingApproval()).containsExactly("m3", "m4", "stranger");
    Runbook longer = journaled(more);
    longer.resume(longer.planResume()).orThrow();
    assertThat(cluster.awaitingApproval()).containsExactly("m4");
  }

  @Test
  void plan_growthBehindALambda_saysWhyItSeesNoRestore() {
    cluster.lose("m1", "m2");
    Runbook.Builder steps = Runbook.named("hidden").clock(cluster.clock());
    steps.step("restore", results -> cluster.restorer("m0").fromSnapshot(snapshot).build());
    steps.step("grow", growth("m3"));

    assertThat(steps.build().plan().summary())
        .containsIgnoringWhitespaces("cannot see what 'restore' will change");
  }

  @Test
  void plan_recordIsPointedAtAnotherHost_warns() {
    assertThat(afterRestore(dns(), growth("m4")).build().plan().warnings())
        .anyMatch(warning -> warning.contains("which does not lead to"));
  }

  @Test
  void runAccepted_unfinishedJournal_advisesTheResume() {
    Runbook first = stoppingBeforeApproval(afterRestore(approver("m3")));
    String fingerprint = first.plan().fingerprint();
    first.runAccepted(fingerprint);
    Runbook again = journaled(afterRestore(approver("m3")));

    assertThatThrownBy(() -> again.runAccepted(fingerprint))
        .hasMessageContaining("Resume that run")
        .hasMessageNotContaining("new plan");
    again.resume().orThrow();
    assertThat(cluster.awaitingApproval()).containsExactly("m4", "stranger");
  }

  @Test
  void planResume_recordsThatTheRunHasCorrected_doesNotWarnOfThem() {
    Runbook first = stoppingBeforeApproval(afterRestore(dns(), approver("m3")));
    first.run(first.plan());

    assertThat(first.planResume().warnings()).noneMatch(one -> one.contains("No record has"));
    assertThat(dns().plan().warnings()).anyMatch(one -> one.contains("No record has"));
  }

  @Test
  void recoverySite_withTheClustersClients_recoversItWhole() {
    cluster.lose("m1", "m2");
    Runbook book =
        RecoverySite.on(SitePlatform.of(cluster.restoreMethod(), cluster.memberStarter()))
            .survivor(master("m0"))
            .lost(master("m1"), master("m2"))
            .masters(master("m3"), master("m4"))
            .peerUrls(
                cluster.peerUrl("etcd-0"), cluster.peerUrl("etcd-1"), cluster.peerUrl("etcd-2"))
            .hosts(master -> cluster.host(master.name()))
            .etcd(cluster.etcd("m0"))
            .kubernetes(cluster.api())
            .dns(cluster.dnsUpdater().asPort())
            .balancer(cluster.loadBalancerUpdater().asPort())
            .fromSnapshot(snapshot)
            .build()
            .runbook("lost masters")
            .clock(cluster.clock())
            .build();
    RunbookPlan plan = book.plan();

    Report report = book.run(plan).orThrow();

    assertThat(plan.warnings()).noneMatch(warning -> warning.contains("does not cover"));
    assertThat(report.remaining()).noneMatch(task -> task.contains("is not done"));
    assertThat(cluster.voters()).containsExactly("m0", "m3", "m4");
    assertThat(cluster.targets()).containsExactly("10.0.0.10", "10.0.0.13", "10.0.0.14");
    assertThat(cluster.awaitingApproval()).containsExactly("stranger");
  }

  private Runbook stoppingBeforeApproval(Runbook.Builder steps) {
    return journaled(steps.confirming((step, change) -> !step.startsWith("approve")));
  }

  private Runbook journaled(Runbook.Builder steps) {
    return steps.journal(folder.resolve("journal")).build();
  }

  private Runbook.Builder lambda(String node) {
    Runbook.Builder steps = afterRestore();
    steps.step("approve", results -> approverOfALambda(node));
    return steps.describe("approve", "approve a node");
  }

  private Runbook.Builder afterRestore(RecoveryStep<?>... later) {
    if (!isLost) {
      isLost = true;
      cluster.lose("m1", "m2");
    }
    Runbook.Builder steps = Runbook.named("lost masters").clock(cluster.clock());
    steps.step("restore", cluster.restorer("m0").fromSnapshot(snapshot).lost("m1", "m2").build());
    List.of(later).forEach(step -> steps.step(step.operation(), step));
    return steps;
  }

  private RecoveryStep<?> approver(String node) {
    return expecting(node).build();
  }

  /** No plan shows its hazard. */
  private CsrApprover approverOfALambda(String node) {
    return expecting(node).acceptRequestsWithoutHost().build();
  }

  private CsrApprover.Builder expecting(String node) {
    return cluster.approver().expectNode(node, cluster.address(node)).createdAfterRestore();
  }

  private RecoveryStep<?> dns() {
    return cluster.dnsUpdater().replace(cluster.address("m1"), cluster.address("m3")).build();
  }

  private RecoveryStep<?> growth(String host) {
    return cluster.expander("m0").add(host, cluster.peerUrl("etcd-1"), cluster.host(host)).build();
  }

  private Master master(String name) {
    return new Master(name, cluster.address(name));
  }
}
