package io.clusterrecovery.testkit.memory.internal.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.Code;
import io.clusterrecovery.Event;
import io.clusterrecovery.EventListener;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Report;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.RunId;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.StepRef;
import io.clusterrecovery.etcd.HistoryCheck;
import io.clusterrecovery.etcd.QuorumRestorer;
import io.clusterrecovery.etcd.QuorumRestorerBuilder;
import io.clusterrecovery.etcd.RestoreResult;
import io.clusterrecovery.etcd.Snapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.jspecify.annotations.NullUnmarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The snapshot from before a rewind on "a" has all that the cluster has acknowledged. */
@NullUnmarked
@Tag("simulation")
class RewindTest {
  private static final Duration SETTLING = Duration.ofSeconds(30);

  @TempDir Path folder;
  private final World world = new World(new Random(1), 1_000, Set.of());
  private final Machine a = world.machine("a");
  private final Machine b = world.machine("b");
  private final Machine c = world.machine("c");
  private QuorumRestorerBuilder rewind;
  private StepRef<RestoreResult> step;
  private long acknowledged;
  private String journal = "first";

  @BeforeEach
  void found() throws IOException {
    world.faults().calm();
    world.rewinding = true;
    world.etcd().found(List.of(a, b, c));
    world.scheduler().pass(SETTLING);
    write();
    rewind =
        QuorumRestorer.on(world.host("a"))
            .etcd(Operator.etcd(world, "a"))
            .member("a", a.peerUrl())
            .memberHost("b", world.host("b"))
            .memberHost("c", world.host("c"))
            .method(new ModelPlatform(world))
            .fromSnapshot(
                Files.write(folder.resolve("old.db"), SnapshotFile.of(a.data().agreed(), world)))
            .safetySnapshotsIn(folder)
            .oldMembersWatch(Duration.ofMillis(1))
            .rewind();
    write();
  }

  @Test
  void plan_clusterTakesWrites_countsTheLostKeysOutsideTheFingerprint() {
    Plan first = plan();
    write();
    Plan second = plan();

    assertThat(first.toString()).contains("at least 1 of the cluster's 2 keys");
    assertThat(second.toString()).contains("at least 2 of the cluster's 3 keys");
    assertThat(second.fingerprint()).isEqualTo(first.fingerprint());
  }

  @Test
  void plan_survivorIsStopped_saysThatItCouldNotCount() {
    stop(a);

    assertThat(plan().notes()).anyMatch(note -> note.contains("would be lost: unknown"));
  }

  private Plan plan() {
    RunContext run =
        RunContext.builder().clock(world.scheduler()).listener(EventListener.NONE).build();
    return world.scheduler().runAtOnce(() -> rewind.build().prepare(run).plan());
  }

  @Test
  void rewind_survivorIsStopped_savesFromAnotherMember() {
    stop(a);
    write();

    assertWayBack(attempt(host -> true));
  }

  @Test
  void rewind_survivorIsCutOff_savesFromAnotherMember() {
    world.cut("a", "b");
    world.cut("a", "c");
    world.scheduler().pass(SETTLING);
    write();

    assertWayBack(attempt(host -> true));
  }

  @Test
  void rewind_survivorIsStoppedAndOnlyASecondClusterServes_savesTheSurvivorsCluster() {
    forceClusterOnC();
    stop(a);
    rewind.keepClusterOf("a");

    assertThat(attempt(host -> true).failure()).hasMessageContaining("Bring quorum back");

    world.cut("c", "a");
    world.cut("c", "b");
    world.etcd().start(a);
    world.scheduler().pass(SETTLING);
    assertSaved(attempt(host -> true));
  }

  @Test
  void resume_namesASideForTheFirstTime_goesOnOnlyForTheSurvivorsSide() {
    assertThat(attempt(host -> false).failure()).isNotNull();
    forceClusterOnC();
    rewind.keepClusterOf("c");

    assertThat(attempt(host -> true).failure()).hasMessageContaining("You keep the cluster of c");
    assertThat(c.fenced).isFalse();
  }

  @Test
  void resume_namedMemberIsFencedByNow_goesOn() {
    forceClusterOnC();
    rewind.keepClusterOf("b");
    assertThat(attempt(host -> !b.fenced).failure()).isNotNull();

    assertSaved(attempt(host -> true));
  }

  @Test
  void resume_clusterHasTakenWritesSince_savesAgain() {
    assertThat(attempt(host -> false).failure()).isNotNull();
    write();

    assertWayBack(attempt(host -> true));
  }

  @Test
  void resume_fencesHaveTakenQuorum_keepsTheEarlierSnapshot() {
    assertThat(attempt(host -> !c.fenced).failure()).isNotNull();
    world.scheduler().pass(SETTLING);

    assertWayBack(attempt(host -> true));
  }

  @Test
  void resume_dataWasReplacedSince_doesNotOverwriteTheSnapshot() {
    Data older = a.data();
    write();
    Report first = attempt(host -> false);
    List.of(a, b, c)
        .forEach(each -> each.replace(each.data().append(older.term(), older.agreed())));

    assertThat(attempt(host -> true).failure()).hasMessageContaining("replaced meanwhile");
    assertThat(Snapshot.inspect(folder.resolve(first.run() + "-before.db")).contents().revision())
        .isEqualTo(acknowledged);
  }

  @Test
  void rewind_clientWritesAfterTheSnapshot_reportsIt() {
    Report report =
        attempt(host -> {
          if (!b.fenced) {
            write();
          }
          return true;
        });

    assertThat(report.orThrow().remaining())
        .anyMatch(task ->
            task.contains("may lack") && task.contains("b had reached revision " + acknowledged));
  }

  @Test
  void rewind_noQuorum_isRefusedUntilAMemberStarts() {
    stop(b);
    stop(c);
    assertThat(attempt(host -> true).failure().code()).isEqualTo(Code.ETCD_UNREACHABLE);
    assertThat(List.of(a, b, c)).noneMatch(each -> each.fenced);

    world.etcd().start(b);
    world.scheduler().pass(SETTLING);

    assertWayBack(attempt(host -> true));
  }

  @Test
  void rewind_noQuorumAndNoWayBackWanted_isDone() {
    stop(b);
    stop(c);
    rewind.withoutSafetySnapshots();

    assertThat(attempt(host -> true).orThrow().remaining())
        .noneMatch(task -> task.contains("rewind"));
  }

  @Test
  void rollback_ofTheOnlyRewind_startsAllMembers() {
    assertThat(rollBack(attempt(host -> true).orThrow()).remaining())
        .contains("Restart the programs that watch this etcd.")
        .noneMatch(task -> task.contains("join again"));
    assertThat(List.of(a, b, c)).allMatch(each -> each.runs);
  }

  @Test
  void rollback_aLaterRunHasRestored_leavesTheOldMajorityFenced() {
    Report failed = attempt(host -> false);
    journal = "second";
    // The first run could not remove its lock from the host that had dropped off.
    List.of(a, b, c).forEach(each -> each.files.keySet().removeIf(path -> path.contains("lock")));
    attempt(host -> true).orThrow();

    assertOldMajorityStaysFenced(rollBack(failed));
  }

  @Test
  void rollback_anEarlierRunHasRestored_leavesTheOldMajorityFenced() {
    attempt(host -> true).orThrow();
    journal = "second";

    assertOldMajorityStaysFenced(rollBack(attempt(host -> true).orThrow()));
  }

  @Test
  void checkRestartOf_oldMembersAreNoLongerFenced_refusesUntilTheirDataIsAside() {
    attempt(host -> true).orThrow();
    b.fenced = false;
    HistoryCheck.Builder hosts = HistoryCheck.by(new ModelPlatform(world));
    List.of("a", "b", "c")
        .forEach(name -> hosts.staying(name, world.host(name), () -> Operator.etcd(world, name)));
    HistoryCheck check = hosts.build();

    check.checkRestartOf(List.of("a", "c"));
    assertThatThrownBy(() -> check.checkRestartOf(List.of("a", "b")))
        .hasMessageContaining("A restart of b");
    b.replace(null);
    check.checkRestartOf(List.of("a", "b"));
  }

  private void assertOldMajorityStaysFenced(Report rollback) {
    assertThat(List.of(b, c)).allMatch(each -> each.fenced && !each.runs);
    assertThat(a.runs).isTrue();
    assertThat(rollback.remaining()).anyMatch(task -> task.contains("Let b join again"));
  }

  private Report rollBack(Report restore) {
    Runbook.Builder book =
        Runbook.named("rollback").clock(world.scheduler()).listener(EventListener.NONE);
    book.step("roll back", rewind.build().undoingRun(new RunId(restore.run())));
    AtomicReference<Report> report = new AtomicReference<>();
    world.scheduler().run(new Program("rollback"), () -> report.set(book.build().run()));
    world.scheduler().pass(SETTLING);
    return report.get().orThrow();
  }

  private Path assertSaved(Report report) {
    Path file = report.orThrow().result(step).orElseThrow().before().file().orElseThrow();
    assertThat(Snapshot.inspect(file).contents().revision()).isEqualTo(acknowledged);
    return file;
  }

  private void assertWayBack(Report report) {
    Path file = assertSaved(report);
    assertThat(report.remaining())
        .filteredOn(task -> task.contains("rewind"))
        .singleElement()
        .asString()
        .contains(file.toString(), "revision " + acknowledged);
  }

  private void write() {
    world.write(b);
    assertThat(b.data().agreed().revision()).isGreaterThan(acknowledged);
    acknowledged = b.data().agreed().revision();
  }

  private void forceClusterOnC() {
    stop(c);
    world.cut("c", "a");
    world.cut("c", "b");
    c.replace(world.etcd().forced(c.data()));
    world.etcd().start(c);
    world.scheduler().pass(SETTLING);
    world.write(c);
  }

  private void stop(Machine machine) {
    machine.enabled = false;
    machine.endEtcd();
    world.scheduler().pass(SETTLING);
  }

  /** Begins or resumes the run. A host that may not be fenced drops off the network just before. */
  private Report attempt(Predicate<String> mayFence) {
    Runbook.Builder builder =
        Runbook.named("rewind")
            .journal(folder.resolve(journal))
            .clock(world.scheduler())
            .listener(event -> {
              if (event instanceof Event.ChangeStarted started
                  && started.change().to().equals("stopped for good")
                  && !mayFence.test(started.change().on())) {
                world.cut("here", started.change().on().replace("host-", ""));
              }
            });
    step = builder.step("restore quorum", rewind.build());
    Runbook book = builder.build();
    AtomicReference<Report> report = new AtomicReference<>();
    world
        .scheduler()
        .run(new Program("rewind"), () -> report.set(book.isBegun() ? resume(book) : book.run()));
    world.heal();
    return report.get();
  }

  /** Accepts a new plan if the run asks for one. */
  private static Report resume(Runbook book) {
    Report report = book.resume();
    return report.toString().contains("may have taken writes")
        ? book.resume(book.planResume())
        : report;
  }
}
