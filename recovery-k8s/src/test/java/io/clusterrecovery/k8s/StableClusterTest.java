package io.clusterrecovery.k8s;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.clusterrecovery.Change;
import io.clusterrecovery.Code;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.k8s.internal.api.ApiResource;
import io.clusterrecovery.k8s.internal.openshift.EtcdOperator;
import io.clusterrecovery.k8s.internal.openshift.FakeCluster;
import io.clusterrecovery.testkit.FakeClock;
import io.clusterrecovery.testkit.internal.contract.PlanContract;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StableClusterTest {
  private static final String ETCD_OPERATOR = EtcdOperator.ETCDS.path() + "/cluster";
  private static final String ETCD = ApiResource.CLUSTER_OPERATORS.path() + "/etcd";

  private static final String INGRESS = ApiResource.CLUSTER_OPERATORS.path() + "/ingress";

  private final FakeClock clock = new FakeClock();

  @AutoClose
  private final FakeCluster cluster = new FakeCluster().knows(ApiResource.CLUSTER_OPERATORS);

  @ParameterizedTest
  @CsvSource({
    "True, False, False, true",
    "False, False, False, false",
    "True, True, False, false",
    "True, False, True, false",
    "True, Unknown, False, false",
    "'', False, False, false",
  })
  void plan_operatorOfThatState_isSatisfiedIfStable(
      String available, String progressing, String degraded, boolean stable) {
    operator(available, progressing, degraded);
    assertThat(StableCluster.on(cluster.client()).build().plan().satisfied()).isEqualTo(stable);
  }

  @Test
  void await_stableWithABreak_startsToCountAnew() {
    operator("True", "False", "False");
    cluster.controllers =
        call -> operator("True", clock.elapsed().toMinutes() == 3 ? "True" : "False", "False");
    assertThat(carryOut(StableCluster.on(cluster.client()).build()).optional())
        .hasValue(List.of("etcd"));
    assertThat(clock.elapsed()).isBetween(Duration.ofMinutes(8), Duration.ofMinutes(10));
  }

  @Test
  void await_againInTheSameRun_isNotWaitedForAgain() {
    operator("True", "False", "False");
    RunContext run = RunContext.builder().clock(clock).build();
    StableCluster step = StableCluster.on(cluster.client()).build();
    run.carryOut(step);
    Duration first = clock.elapsed();
    run.carryOut(step);
    assertThat(first).isGreaterThanOrEqualTo(Duration.ofMinutes(5));
    assertThat(clock.elapsed()).isLessThan(first.plusSeconds(1));
  }

  @Test
  void await_nothingMoves_endsBeforeTheLimitWithTheOperatorsWords() {
    operator("True", "True", "False");
    cluster.tell(ETCD, "Progressing", "True", "NodeInstaller", "1 nodes are at revision 6");
    RecoveryException failed =
        catchThrowableOfType(
            RecoveryException.class, () -> carryOut(StableCluster.on(cluster.client()).build()));
    assertThat(failed.code()).isEqualTo(Code.OPERATOR_STALLED);
    assertThat(failed.found())
        .isEqualTo(
            "Nothing has changed for 15 min: 1 of 1 operators are not stable: etcd is progressing"
                + " (1 nodes are at revision 6).");
    assertThat(clock.elapsed()).isLessThan(Duration.ofMinutes(16));
  }

  @ParameterizedTest
  @CsvSource({"GarbageCollector_Error, true", "GarbageCollector_Error::StaticPods_Error, false"})
  void plan_degradedOperator_isSatisfiedIfOnlyMonitoringIsAway(String reason, boolean stable) {
    operator("True", "False", "False");
    cluster.tell(ETCD, "Degraded", "True", reason, "error fetching rules");

    Plan plan = StableCluster.on(cluster.client()).build().plan();

    assertThat(plan.satisfied()).isEqualTo(stable);
    assertThat(plan.warnings()).hasSize(stable ? 1 : 0);
  }

  @Test
  void await_notOpenShift_saysSo() {
    try (FakeCluster plain = new FakeCluster()) {
      assertThat(carryOut(StableCluster.on(plain.client()).build()))
          .isEqualTo(new OnCluster.Absent<>("clusteroperators.config.openshift.io"));
    }
  }

  @Test
  void ifStalled_nothingMoves_redeploysAndWaitsAgain() {
    stallUntilRedeployed();
    RecoveryStep<OnCluster<List<String>>> step = helped();
    assertThat(step.plan().changes())
        .extracting(Change::what)
        .containsExactly(
            "let the operators of the cluster finish",
            "only if nothing moves: make the operator redeploy its pods");
    assertThat(carryOut(step).optional()).hasValue(List.of("etcd"));
    assertThat(cluster.writes).containsExactly("PATCH " + ETCD_OPERATOR);
  }

  @Test
  void ifStalled_operatorsFinish_redeploysNothing() {
    operator("True", "True", "False");
    cluster.knows(EtcdOperator.ETCDS).put(ETCD_OPERATOR, "{'spec': {}, 'status': {}}");
    cluster.controllers =
        call -> {
          if (clock.elapsed().toMinutes() > 2) {
            operator("True", "False", "False");
          }
        };
    assertThat(carryOut(helped()).optional()).isPresent();
    assertThat(cluster.writes).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "4.12.1, older",
    "4.17.50, older",
    "4.18.0-rc.3, newer",
    "4.21.6, newer",
    "5.0.1, newer"
  })
  void byRelease_choosesTheStepOfTheRelease(String release, String chosen) {
    operator("True", "False", "False");
    cluster
        .knows(ApiResource.CLUSTER_VERSIONS)
        .put(
            ApiResource.CLUSTER_VERSIONS.path() + "/version",
            "{'status': {'desired': {'version': '%s'}}}".formatted(release));
    assertThat(carryOut(ByRelease.on(cluster.client(), 18, named("older"), named("newer"))))
        .isEqualTo(chosen);
  }

  @Test
  void byRelease_notOpenShift_isRefused() {
    assertThat(ByRelease.on(cluster.client(), 18, named("a"), named("b")).plan().refusals())
        .singleElement()
        .asString()
        .contains("release of OpenShift 4");
  }

  @Test
  void await_onlyAnotherOperatorIsDegraded_warnsAndEnds() {
    operator("True", "False", "False");
    degradedIngress();
    StableCluster step = StableCluster.on(cluster.client()).only(ControlPlaneOperator.ETCD).build();

    assertThat(step.plan().warnings()).singleElement().asString().contains("ingress", "no router");
    assertThat(carryOut(step).optional()).hasValue(List.of("etcd"));
  }

  @Test
  void ifStalled_ofSeveralOperators_redeploysOnlyOneThatIsStuck() {
    operator("True", "False", "False");
    degradedIngress();
    ApiResource schedulers = ControlPlaneOperator.SCHEDULER.resource();
    String done = "{'spec': {}, 'status': %s}".formatted(ROLLED_OUT);
    cluster
        .knows(EtcdOperator.ETCDS)
        .knows(schedulers)
        .put(ETCD_OPERATOR, done)
        .put(schedulers.path() + "/cluster", done);
    RecoveryStep<?> step =
        OperatorRedeployer.on(cluster.client())
            .reason("restored")
            .build()
            .ifStalled(StableCluster.on(cluster.client()).build());

    assertThatThrownBy(() -> carryOut(step)).hasMessageContaining("no router");
    assertThat(cluster.writes).isEmpty();

    cluster.put(schedulers.path() + "/cluster", "{'spec': {}, 'status': {}}");
    cluster.controllers =
        call -> {
          if (call.startsWith("PATCH")) {
            cluster.at(schedulers.path() + "/cluster").add("status", FakeCluster.json(ROLLED_OUT));
            cluster.objects.remove(INGRESS);
          }
        };
    carryOut(step);
    assertThat(cluster.writes).containsExactly("PATCH " + schedulers.path() + "/cluster");
  }

  @Test
  void redeploy_operatorIsUnmanaged_endsAtOnce() {
    cluster
        .knows(EtcdOperator.ETCDS)
        .put(ETCD_OPERATOR, "{'spec': {'managementState': 'Unmanaged'}}");
    OperatorRedeployer step = OperatorRedeployer.on(cluster.client()).reason("restored").build();

    assertThatThrownBy(() -> carryOut(step)).hasMessageContaining("is Unmanaged");

    cluster.put(
        ETCD_OPERATOR,
        "{'spec': {'forceRedeploymentReason': 'restored'}, 'status': %s}".formatted(ROLLED_OUT));
    assertThat(carryOut(step).optional()).isPresent();
  }

  @Test
  void carryOut_shownPlan_runs() {
    operator("True", "True", "False");
    clock.duringPauses(
        () -> operator("True", clock.elapsed().toMinutes() < 10 ? "True" : "False", "False"));

    PlanContract.by(clock)
        .assertRuns("StableCluster", () -> StableCluster.on(cluster.client()).build());
  }

  @Test
  void carryOut_shownPlansOfRedeployments_run() {
    PlanContract contract = PlanContract.by(clock);
    cluster
        .knows(ApiResource.CLUSTER_VERSIONS)
        .put(
            ApiResource.CLUSTER_VERSIONS.path() + "/version",
            "{'status': {'desired': {'version': '4.18.1'}}}");

    stallUntilRedeployed();
    contract.assertRuns("OperatorRedeployer", this::redeployer);
    stallUntilRedeployed();
    contract.assertRuns("OperatorRedeployer.ifStalled(RecoveryStep)", this::helped);
    stallUntilRedeployed();
    contract.assertRuns(
        "ByRelease", () -> ByRelease.on(cluster.client(), 18, redeployer(), redeployer()));
  }

  @Test
  void ifStalled_operatorsHaveFinishedSinceThePlan_changesNothing() {
    stallUntilRedeployed();

    assertThat(
            PlanContract.by(clock)
                .assertRunsAfter(helped(), () -> operator("True", "False", "False")))
        .isEmpty();
  }

  private void stallUntilRedeployed() {
    operator("True", "True", "False");
    cluster.knows(EtcdOperator.ETCDS).put(ETCD_OPERATOR, "{'spec': {}, 'status': {}}");
    cluster.controllers =
        call -> {
          if (call.startsWith("PATCH")) {
            cluster.at(ETCD_OPERATOR).add("status", FakeCluster.json(ROLLED_OUT));
            operator("True", "False", "False");
          }
        };
  }

  private OperatorRedeployer redeployer() {
    return OperatorRedeployer.on(cluster.client())
        .reason("restored")
        .only(ControlPlaneOperator.ETCD)
        .build();
  }

  private void degradedIngress() {
    cluster.put(INGRESS, "{'metadata': {'name': 'ingress'}}");
    cluster.tell(INGRESS, "Degraded", "True", "", "no router");
  }

  private RecoveryStep<String> named(String name) {
    return StableCluster.on(cluster.client()).stableFor(Duration.ZERO).build().map(all -> name);
  }

  private RecoveryStep<OnCluster<List<String>>> helped() {
    return redeployer().ifStalled(StableCluster.on(cluster.client()).build());
  }

  private void operator(String available, String progressing, String degraded) {
    cluster.put(ETCD, "{'metadata': {'name': 'etcd'}}");
    cluster.tell(ETCD, "Available", available, "", "");
    cluster.tell(ETCD, "Progressing", progressing, "", "");
    cluster.tell(ETCD, "Degraded", degraded, "", "");
  }

  private <R> R carryOut(RecoveryStep<R> step) {
    return RunContext.builder().clock(clock).build().carryOut(step);
  }

  private static final String ROLLED_OUT =
      """
      {'latestAvailableRevision': 7, 'nodeStatuses': [{'currentRevision': 7}],
       'conditions': [{'type': 'NodeInstallerProgressing', 'status': 'False'}]}
      """;
}
