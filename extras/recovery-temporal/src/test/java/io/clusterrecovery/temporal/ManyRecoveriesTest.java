package io.clusterrecovery.temporal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.RunbookPlan;
import io.clusterrecovery.temporal.ClusterStatus.State;
import io.clusterrecovery.temporal.internal.ManyWorkflow;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowStub;
import io.temporal.client.WorkflowUpdateException;
import io.temporal.testing.TestWorkflowEnvironment;
import io.temporal.worker.WorkerOptions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The in-process server of Temporal's own tests, with clusters in memory. */
@Tag("rest")
class ManyRecoveriesTest {
  private static final String QUEUE = "recoveries";

  private final MemorySites sites = new MemorySites();
  private final TestWorkflowEnvironment temporal = TestWorkflowEnvironment.newInstance();

  @BeforeEach
  void startWorker() {
    // Temporal otherwise holds a heartbeat back for 80 % of its timeout (HeartbeatContextImpl).
    WorkerOptions options =
        WorkerOptions.newBuilder().setMaxHeartbeatThrottleInterval(Duration.ofSeconds(1)).build();
    RecoveryWorker.register(temporal.newWorker(QUEUE, options), sites);
    temporal.start();
  }

  @AfterEach
  void end() {
    temporal.close();
  }

  @Test
  void recover_oneAtATime_eachWaitsForItsApproval() {
    ManyRecoveries many = startUntilAsked("a", "b");
    assertThat(state(many, "b")).isEqualTo(State.WAITING);
    assertThat(sites.changes).isEmpty();
    approve(many, "a");
    await(() -> state(many, "b") == State.NEEDS_APPROVAL);
    assertThat(sites.changes).containsExactly("a: first", "a: second");
    approve(many, "b");

    assertThat(many.await()).extracting(ClusterStatus::state).containsOnly(State.DONE);
    assertThat(sites.changes).hasSize(4);
  }

  /** A cluster signals its end before its result arrives, and only the result has the tasks. */
  @Test
  void status_endSignalledBeforeTheResult_isNotDoneYet() {
    ManyRecoveries many = startUntilAsked("a");
    ManyWorkflow set = temporal.getWorkflowClient().newWorkflowStub(ManyWorkflow.class, "region");

    set.tell(ClusterStatus.of("a", "uid-of-a", State.RECOVERING, ""));
    set.tell(ClusterStatus.of("a", "uid-of-a", State.DONE, ""));

    await(() -> state(many, "a") != State.NEEDS_APPROVAL);
    assertThat(state(many, "a")).isEqualTo(State.RECOVERING);
  }

  @Test
  void recover_workerDies_anotherGoesOnAndNoChangeIsMadeTwice() {
    sites.dying.add("a");
    ManyRecoveries many = startUntilAsked("a");
    approve(many, "a");

    assertThat(many.await()).extracting(ClusterStatus::state).containsOnly(State.DONE);
    assertThat(sites.changes).containsExactly("a: first", "a: second");
    assertThat(sites.journal("a").read()).anyMatch(line -> line.contains("RESUMED"));
  }

  @Test
  void recover_moreFailuresThanAllowed_beginsNoFurtherCluster() {
    sites.broken.add("a");
    ManyRecoveries many = startUntilAsked("a", "b");
    approve(many, "a");

    List<ClusterStatus> ended = many.await();

    assertThat(ended)
        .extracting(ClusterStatus::state)
        .containsExactly(State.STOPPED, State.WAITING);
    assertThat(ended.get(0).said()).startsWith("UNEXPECTED: ").contains("the disk is full");
    assertThat(ended.get(0).remaining()).hasSize(2).startsWith(MemorySites.TASK);
  }

  /** Whoever watches sees the step, and what it waits for. */
  @Test
  void status_whileAClusterIsRecovered_tellsItsProgress() {
    sites.slow.add("a");
    ManyRecoveries many = startUntilAsked("a");
    approve(many, "a");

    await(() -> status(many, "a").said().contains("first"));
    assertThat(status(many, "a").toString()).startsWith("a: recovering");
    sites.slow.clear();
    assertThat(many.await().get(0).state()).isEqualTo(State.DONE);
  }

  @Test
  void recover_clusterThatIsRecoveredElsewhere_isLeftAlone() {
    startUntilAsked("a");
    ManyRecoveries second =
        ManyRecoveries.start(
            temporal.getWorkflowClient(), QUEUE, "other", new RecoveryRequest(List.of("a"), 1, 0));

    assertThat(second.await().get(0).state()).isEqualTo(State.ELSEWHERE);
    assertThat(sites.changes).isEmpty();
  }

  @Test
  void stop_whileOneIsUnderWay_beginsNoOther() {
    ManyRecoveries many = startUntilAsked("a", "b");
    many.stop();
    approve(many, "a");
    assertThat(many.await())
        .extracting(ClusterStatus::state)
        .containsExactly(State.DONE, State.WAITING);
  }

  /** The journal has what was approved, so that nobody is asked again. */
  @Test
  void recover_clusterThatStopped_goesOnWhenItIsStartedAgain() {
    sites.broken.add("a");
    ManyRecoveries many = startUntilAsked("a");
    approve(many, "a");
    assertThat(many.await().get(0).state()).isEqualTo(State.STOPPED);
    sites.broken.clear();

    RecoveryRequest again = new RecoveryRequest(List.of("a"), 1, 0);
    ManyRecoveries second =
        ManyRecoveries.start(temporal.getWorkflowClient(), QUEUE, "region again", again);

    assertThat(second.await().get(0).state()).isEqualTo(State.DONE);
    assertThat(sites.changes).containsExactly("a: first", "a: second");
  }

  @Test
  void recover_secondOutageThatLooksLikeTheFirst_needsAnApprovalOfItsOwn() {
    ManyRecoveries first = startUntilAsked("a");
    Approval old = new Approval(status(first, "a").fingerprint(), "alice", List.of());
    first.approve("a", old);
    first.await();
    sites.changes.clear();

    ManyRecoveries second = startAgain();

    assertThat(state(second, "a")).isEqualTo(State.NEEDS_APPROVAL);
    assertThatThrownBy(() -> second.approve("a", old))
        .isInstanceOf(WorkflowUpdateException.class)
        .rootCause()
        .hasMessageContaining("read it again");
    assertThat(state(second, "a")).isEqualTo(State.NEEDS_APPROVAL);
    assertThat(sites.changes).isEmpty();
    approve(second, "a");
    assertThat(second.await().get(0).state()).isEqualTo(State.DONE);
    assertThat(sites.changes).containsExactly("a: first", "a: second");
  }

  @Test
  void recover_clusterThatStoppedBeforeAnyStepSucceeded_isAskedForAgain() {
    sites.unreachable.add("a");
    ManyRecoveries first = startUntilAsked("a");
    approve(first, "a");
    first.await();
    sites.unreachable.clear();

    ManyRecoveries second = startAgain();

    assertThat(state(second, "a")).isEqualTo(State.NEEDS_APPROVAL);
    assertThat(status(second, "a").said()).contains("continues run");
    approve(second, "a");
    assertThat(second.await().get(0).state()).isEqualTo(State.DONE);
  }

  @Test
  void status_showsWarningsAndTasks_alsoIfTheWorkerDiesAfterTheRunsEnd() {
    sites.dyingAtTheEnd.add("a");
    ManyRecoveries many = startUntilAsked("a");
    assertThat(status(many, "a").toString())
        .contains(MemorySites.TASK)
        .endsWith(MemorySites.WARNING);
    approve(many, "a");

    ClusterStatus ended = many.await().get(0);

    assertThat(sites.dyingAtTheEnd).isEmpty();
    assertThat(ended.state()).isEqualTo(State.DONE);
    assertThat(ended.remaining()).containsExactly(MemorySites.TASK);
    assertThat(sites.changes).hasSize(2);
  }

  @Test
  void decline_waitingPlan_givesItsPlaceToTheNextClusterAndIsNoFailure() {
    ManyRecoveries many = startUntilAsked("a", "b");

    many.decline("a", "alice", "it has healed");

    await(() -> state(many, "b") == State.NEEDS_APPROVAL);
    assertThatThrownBy(() -> many.plan("a")).hasMessageContaining("has ended");
    approve(many, "b");
    List<ClusterStatus> ended = many.await();
    assertThat(ended).extracting(ClusterStatus::state).containsExactly(State.DECLINED, State.DONE);
    assertThat(ended.get(0).said()).isEqualTo("alice has declined the plan: it has healed");
    assertThat(sites.changes).containsExactly("b: first", "b: second");
  }

  @Test
  void decline_afterTheApproval_isRefused() {
    sites.slow.add("a");
    ManyRecoveries many = startUntilAsked("a");
    approve(many, "a");

    try {
      assertThatThrownBy(() -> many.decline("a", "bob", ""))
          .rootCause()
          .hasMessageContaining("no plan that waits");
      assertThatThrownBy(() -> many.plan("a")).hasMessageContaining("no plan of cluster a");
    } finally {
      sites.slow.clear();
    }
    assertThat(many.await().get(0).state()).isEqualTo(State.DONE);
  }

  @Test
  void plan_thatWaits_isWhole() {
    ManyRecoveries many = startUntilAsked("a");

    WaitingPlan plan = many.plan("a");

    assertThat(plan.details()).isEqualTo(sites.open("a").runbook().build().plan().details());
    assertThat(RunbookPlan.fromJson(plan.json()).fingerprint())
        .isEqualTo(plan.fingerprint())
        .isEqualTo(status(many, "a").fingerprint());
  }

  @Test
  void plan_journalThatOtherWorkersCannotReach_warns() {
    sites.withoutJournal.add("a");
    ManyRecoveries many = start(2, 0, "a", "b");
    await(() -> many.status().stream().allMatch(each -> each.state() == State.NEEDS_APPROVAL));

    String warning = "WARNING: Other workers cannot reach the journal";
    assertThat(status(many, "a").said()).startsWith(warning);
    assertThat(many.plan("a").details()).startsWith(warning);
    assertThat(status(many, "b").said()).doesNotContain(warning);
  }

  @Test
  void recover_siteFailsAgainAndAgain_showsTheFailureAndGivesUp() {
    ManyRecoveries many = startUntilAsked("a");
    sites.closed.add("a");
    approve(many, "a");

    await(
        () -> status(many, "a").said().contains("The one before has failed: the vault is sealed"));
    ClusterStatus ended = many.await().get(0);

    assertThat(ended.state()).isEqualTo(State.STOPPED);
    assertThat(ended.said()).contains("Gave up after 10 attempts", "the vault is sealed");
    assertThat(sites.failedOpenings).hasValue(10);
  }

  /** This server never answers a signal to a terminated set, so WorkerIT has the rest. */
  @Test
  void status_setIsTerminated_asksItsClusters() {
    ManyRecoveries many = startUntilAsked("a", "b");

    temporal.getWorkflowClient().newUntypedWorkflowStub("region").terminate("by force");

    assertThat(status(many, "a").said()).contains(MemorySites.WARNING);
    assertThat(status(many, "b").said()).contains("Start this cluster in another set");
    many.decline("a", "alice", "");
    await(() -> state(many, "a") == State.DECLINED);
  }

  @Test
  void recover_terminatedSetIsStartedAgain_isNotMisledByTheOldClusters() {
    ManyRecoveries many = startUntilAsked("a");
    WorkflowClient client = temporal.getWorkflowClient();
    client.newUntypedWorkflowStub("region").terminate("by force");
    start(1, 0, "b", "a");
    await(() -> state(many, "b") == State.NEEDS_APPROVAL);

    WorkflowStub old = client.newUntypedWorkflowStub("cluster-recovery/uid-of-a");
    old.update("decline", Void.class, "alice", "");
    old.getResult(ClusterStatus.class);

    assertThat(state(many, "a")).isEqualTo(State.WAITING);
    approve(many, "b");
    await(() -> state(many, "a") == State.NEEDS_APPROVAL);
  }

  @Test
  void recover_optionsForAWorkerThatTakesNone_stops() {
    RecoveryRequest request = new RecoveryRequest(List.of("a"), 1, 0);
    Map<String, List<String>> options = Map.of("a", List.of("--own-data"));

    ClusterStatus ended =
        ManyRecoveries.start(temporal.getWorkflowClient(), QUEUE, "region", request, options)
            .await()
            .get(0);

    assertThat(ended.state()).isEqualTo(State.STOPPED);
    assertThat(ended.said()).contains("takes no options");
  }

  @Test
  void histories_holdNoSecret() {
    ManyRecoveries many = startUntilAsked("a");
    approve(many, "a");
    many.await();

    assertThat(sites.journal("a").read()).anyMatch(line -> line.contains(MemorySites.SECRET));
    for (String id : List.of("region", "cluster-recovery/uid-of-a")) {
      assertThat(temporal.getWorkflowClient().fetchHistory(id).toJson(true))
          .contains("WORKFLOW_EXECUTION_COMPLETED")
          .doesNotContain(MemorySites.SECRET);
    }
  }

  private ManyRecoveries start(int atOnce, int failures, String... clusters) {
    RecoveryRequest request = new RecoveryRequest(List.of(clusters), atOnce, failures);
    return ManyRecoveries.start(temporal.getWorkflowClient(), QUEUE, "region", request);
  }

  /** Starts one cluster at a time, and waits until the first one needs its approval. */
  private ManyRecoveries startUntilAsked(String... clusters) {
    ManyRecoveries many = start(1, 0, clusters);
    await(() -> state(many, clusters[0]) == State.NEEDS_APPROVAL);
    return many;
  }

  /** Starts the cluster "a" in another set, and waits until it ends or asks. */
  private ManyRecoveries startAgain() {
    RecoveryRequest request = new RecoveryRequest(List.of("a"), 1, 0);
    ManyRecoveries many =
        ManyRecoveries.start(temporal.getWorkflowClient(), QUEUE, "again", request);
    await(() -> state(many, "a") == State.NEEDS_APPROVAL || status(many, "a").ended());
    return many;
  }

  private static ClusterStatus status(ManyRecoveries many, String cluster) {
    return many.status().stream()
        .filter(each -> each.cluster().equals(cluster))
        .findFirst()
        .orElseThrow();
  }

  private static State state(ManyRecoveries many, String cluster) {
    return status(many, cluster).state();
  }

  private static void approve(ManyRecoveries many, String cluster) {
    ClusterStatus waiting = status(many, cluster);
    many.approve(cluster, new Approval(waiting.fingerprint(), "alice", waiting.vouched()));
  }

  private static void await(BooleanSupplier condition) {
    long end = System.nanoTime() + Duration.ofSeconds(60).toNanos();
    while (!condition.getAsBoolean()) {
      assertThat(System.nanoTime()).as("waited for too long").isLessThan(end);
      LockSupport.parkNanos(Duration.ofMillis(10).toNanos());
    }
  }
}
