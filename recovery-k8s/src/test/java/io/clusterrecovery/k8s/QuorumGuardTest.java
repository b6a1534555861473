package io.clusterrecovery.k8s;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.clusterrecovery.Change;
import io.clusterrecovery.Code;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.k8s.internal.openshift.EtcdOperator;
import io.clusterrecovery.k8s.internal.openshift.FakeCluster;
import io.clusterrecovery.testkit.FakeClock;
import io.clusterrecovery.testkit.internal.contract.PlanContract;
import java.util.Objects;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QuorumGuardTest {
  private static final String ETCD = EtcdOperator.ETCDS.path() + "/cluster";
  private static final String OFF = "useUnsupportedUnsafeNonHANonProductionUnstableEtcd";
  private static final Change GROW = Change.of("grow", "grow", "etcd", "1", "3");

  @AutoClose
  private final FakeCluster cluster =
      new FakeCluster().knows(EtcdOperator.ETCDS).put(ETCD, "{'spec': {}}");

  private String during = "";

  /** A step of the test. */
  private record Inner(Plan plan, Runnable act) implements RecoveryStep<String> {
    @Override
    public String operation() {
      return "grow etcd";
    }

    @Override
    public Prepared<String> prepare(RunContext run) {
      return new Prepared<>(
          plan,
          own -> {
            plan.changes().forEach(change -> own.change(change, act));
            return "grown";
          });
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "{'spec': {}} | {'spec':{}}",
        "{'spec': {'unsupportedConfigOverrides': null}} | {'spec':{}}",
        "{'spec': {'unsupportedConfigOverrides': {'a': {'b': 1}}}}"
            + " | {'spec':{'unsupportedConfigOverrides':{'a':{'b':1}}}}",
        "{'spec': {'unsupportedConfigOverrides': {'"
            + OFF
            + "': false}}}"
            + " | {'spec':{'unsupportedConfigOverrides':{'"
            + OFF
            + "':false}}}",
        "{'spec': {'unsupportedConfigOverrides': {'"
            + OFF
            + "': 'false', 'a': 1}}}"
            + " | {'spec':{'unsupportedConfigOverrides':{'"
            + OFF
            + "':'false','a':1}}}",
      })
  void during_guardIsOn_isOffOnlyForTheStep(String before, String after) {
    cluster.put(ETCD, before);
    assertThat(carryOut(growing())).isEqualTo("grown");
    assertThat(during).isEqualTo("true");
    cluster.at(ETCD).remove("metadata");
    assertThat(cluster.at(ETCD)).hasToString(after.replace('\'', '"'));
  }

  @Test
  void plan_guardIsOn_showsWhenItIsOff() {
    assertThat(guarded(growing()).plan().changes())
        .extracting(Change::what)
        .containsExactly("disable the quorum guard", "grow", "enable the quorum guard");
  }

  @Test
  void during_stepHasNothingToChange_leavesTheGuardOn() {
    RecoveryStep<String> done = new Inner(Plan.of("grow etcd", "etcd").build(), () -> {});
    assertThat(guarded(done).plan().satisfied()).isTrue();
    assertThat(carryOut(done)).isEqualTo("grown");
    assertThat(cluster.writes).isEmpty();
  }

  @Test
  void during_somebodyElseTurnedItOff_leavesItOffAndSaysSo() {
    cluster.put(ETCD, "{'spec': {'unsupportedConfigOverrides': {'" + OFF + "': 'True'}}}");
    assertThat(guarded(growing()).plan().warnings())
        .singleElement()
        .asString()
        .startsWith("Somebody else has turned the quorum guard off. This step leaves it off.")
        .endsWith(
            "oc patch etcd/cluster --type=merge -p '{\"spec\":{\"unsupportedConfigOverrides\":null}}'");
    assertThat(carryOut(growing())).isEqualTo("grown");
    assertThat(cluster.writes).isEmpty();
  }

  @Test
  void during_clusterWithoutTheOperator_runsTheStep() {
    cluster.objects.remove(ETCD);

    assertThat(carryOut(growing())).isEqualTo("grown");
    assertThat(cluster.writes).isEmpty();
  }

  @Test
  void during_stepFails_turnsTheGuardOn() {
    RecoveryException failed = failure(failing());
    assertThat(failed.found()).contains("the step broke").doesNotContain("guard");
    assertThat(cluster.at(ETCD).getAsJsonObject("spec")).hasToString("{}");
  }

  @Test
  void during_killed_isTurnedOnByTheNextRun() {
    cluster.put(ETCD, "{'spec': {'unsupportedConfigOverrides': {'a': 1}}}");
    leaveOff();
    RecoveryStep<String> done = new Inner(Plan.of("grow etcd", "etcd").build(), () -> {});
    Plan plan = guarded(done).plan();
    assertThat(plan.changes()).extracting(Change::what).containsExactly("enable the quorum guard");
    assertThat(plan.warnings())
        .singleElement()
        .asString()
        .startsWith("An earlier run has left the quorum guard off.");
    carryOut(done);
    assertThat(cluster.at(ETCD).getAsJsonObject("spec"))
        .hasToString("{\"unsupportedConfigOverrides\":{\"a\":1}}");
  }

  @Test
  void during_killedAndTheStepRefusesNow_isTurnedOnFirst() {
    leaveOff();
    Plan refusing =
        Plan.of("grow etcd", "etcd")
            .refuse(Code.ETCD_UNREACHABLE, "etcd is away.", "Wait.")
            .build();
    RecoveryException refused = failure(new Inner(refusing, () -> {}));
    assertThat(refused.code()).isEqualTo(Code.ETCD_UNREACHABLE);
    assertThat(cluster.at(ETCD).getAsJsonObject("spec")).hasToString("{}");
  }

  @Test
  void during_guardStaysOff_isATaskUntilALaterAttemptTurnsItOn() {
    RunContext run = RunContext.builder().clock(new FakeClock()).build();
    RecoveryStep<String> losing = guarded(new Inner(plan(), this::loseTheApi));
    RecoveryException failed =
        catchThrowableOfType(RecoveryException.class, () -> run.carryOut(losing));
    assertThat(failed).hasMessageContaining("The quorum guard is still off.");
    assertThat(failed.next()).contains("oc patch etcd/cluster --type=merge -p '");
    assertThat(run.remaining()).singleElement().asString().contains("oc patch etcd/cluster");

    cluster.fault = call -> null;
    run.carryOut(guarded(growing()));

    assertThat(run.remaining()).isEmpty();
  }

  @Test
  void during_stepFailsAndApiIsGone_tellsBoth() {
    RecoveryException failed =
        failure(
            new Inner(
                plan(),
                () -> {
                  loseTheApi();
                  throw new IllegalStateException("the step broke");
                }));
    assertThat(failed.found()).contains("the step broke").contains("quorum guard is still off");
    assertThat(failed.next()).contains("oc patch etcd/cluster");
  }

  @Test
  void during_turningOffIsNotConfirmed_asksNothingMore() {
    RunContext run = RunContext.builder().confirming((step, change) -> false).build();
    RecoveryException refused =
        catchThrowableOfType(RecoveryException.class, () -> run.carryOut(guarded(growing())));
    assertThat(refused.code()).isEqualTo(Code.NOT_CONFIRMED);
    assertThat(refused.found()).doesNotContain("still off");
    assertThat(cluster.writes).isEmpty();
  }

  @Test
  void during_shownPlan_runs() {
    PlanContract.by(new FakeClock())
        .assertRuns("QuorumGuard.during(RecoveryStep)", () -> guarded(growing()));
  }

  @Test
  void during_workIsGoneThatOthersMayNotDo_isDrift() {
    Plan shown = guarded(growing()).plan();
    RecoveryStep<String> idle = guarded(new Inner(Plan.of("grow etcd", "etcd").build(), () -> {}));

    assertThat(
            catchThrowableOfType(
                    RecoveryException.class, () -> RunContext.standalone().carryOut(idle, shown))
                .code())
        .isEqualTo(Code.PLAN_DRIFTED);
  }

  private void loseTheApi() {
    cluster.fault = call -> FakeCluster.HANG_UP;
  }

  /** As a run does that is killed while the guard is off. */
  private void leaveOff() {
    Inner killed =
        new Inner(
            plan(),
            () -> {
              throw new InternalError();
            });
    assertThat(catchThrowableOfType(InternalError.class, () -> carryOut(killed))).isNotNull();
    assertThat(overridden()).isEqualTo("true");
  }

  private RecoveryStep<String> growing() {
    return new Inner(plan(), () -> during = cluster.objects.containsKey(ETCD) ? overridden() : "");
  }

  private static RecoveryStep<String> failing() {
    return new Inner(
        plan(),
        () -> {
          throw new IllegalStateException("the step broke");
        });
  }

  private static Plan plan() {
    return Plan.of("grow etcd", "etcd").change(GROW).build();
  }

  private String overridden() {
    return Objects.toString(
        cluster
            .at(ETCD)
            .getAsJsonObject("spec")
            .getAsJsonObject("unsupportedConfigOverrides")
            .get(OFF));
  }

  private RecoveryException failure(RecoveryStep<String> step) {
    return catchThrowableOfType(RecoveryException.class, () -> carryOut(step));
  }

  private String carryOut(RecoveryStep<String> step) {
    return RunContext.builder().clock(new FakeClock()).build().carryOut(guarded(step));
  }

  private RecoveryStep<String> guarded(RecoveryStep<String> step) {
    return QuorumGuard.on(cluster.client()).build().during(step);
  }
}
