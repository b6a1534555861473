package io.clusterrecovery.internal.locks;

import static io.clusterrecovery.TestStep.afterFirstChange;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.Change;
import io.clusterrecovery.Code;
import io.clusterrecovery.Command;
import io.clusterrecovery.Event;
import io.clusterrecovery.Events;
import io.clusterrecovery.ManualClock;
import io.clusterrecovery.Outcome;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.Report;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.RunId;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.RunbookPlan;
import io.clusterrecovery.TestStep;
import io.clusterrecovery.World;
import io.clusterrecovery.internal.journal.JournalFiles;
import io.clusterrecovery.internal.shared.host.LockEntry;
import io.clusterrecovery.internal.shared.host.LockProof;
import io.clusterrecovery.internal.shared.plan.ForwardingStep;
import io.clusterrecovery.internal.shared.plan.Permissions;
import io.clusterrecovery.internal.shared.plan.PlanEntry.Abandons;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RunbookLockTest {
  @TempDir Path folder;
  private final World world = new World();
  private final Events events = new Events();
  private final LockableHost survivor = new LockableHost("master-0");
  private final LockableHost other = new LockableHost("master-1");

  @Test
  void run_allDone_locksFromBeforeTheFirstChangeToTheEnd() {
    Runbook.Builder book = book("alice", "journal");
    book.step("first", world.setting("a"));
    book.step("look", looking(() -> assertThat(survivor.entry().owner()).isEqualTo("alice")));
    Report report = book.build().run().orThrow();
    assertThat(survivor.lock).isEmpty();
    assertThat(other.lock).isEmpty();
    assertThat(report.forced()).isEmpty();
  }

  @Test
  void run_nothingToChange_takesNoLock() {
    survivor.beforeSetting = () -> world.values.put("locked", "yes");

    assertThat(alices(TestStep.unchanged("all there")).run().outcome()).isEqualTo(Outcome.DONE);
    assertThat(world.values).isEmpty();
  }

  @Test
  void run_anotherHoldsOneOfTheHosts_changesNothingAndLeavesAllLocksAsTheyWere() {
    halfWay("alice", "first-journal", survivor);
    String held = survivor.lock;
    Runbook.Builder book = book("bob", "journal");
    book.step("first", world.setting("a"));
    Report report = book.build().run();
    assertThat(report.outcome()).isEqualTo(Outcome.REFUSED);
    assertThat(report.failure())
        .isInstanceOf(RefusedException.class)
        .hasMessageContaining("HOST_LOCKED: master-0 is locked by alice since");
    assertThat(world.values).isEmpty();
    assertThat(survivor.lock).isEqualTo(held);
    assertThat(other.lock).isEmpty();
  }

  @Test
  void run_anotherIsFasterAfterTheLook_givesBackWhatItHadAndNamesTheOther() {
    String theirs =
        new LockEntry("theirs", "bob", "m", "p", new ManualClock().now(), "/journal", null).text();
    other.beforeSetting = () -> other.lock = other.lock.isEmpty() ? theirs : other.lock;
    Report report = alices(world.setting("a")).run();

    assertThat(report.failure()).hasMessageContaining("master-1 is locked by bob");
    assertThat(report.outcome()).isEqualTo(Outcome.REFUSED);
    assertThat(world.values).isEmpty();
    assertThat(survivor.lock).isEmpty();
    assertThat(other.lock).isEqualTo(theirs);
  }

  @Test
  void takeOver_runHasLockedAFurtherHost_endsThatLockToo() {
    halfWay("alice", "first-journal", survivor);
    other.lock = survivor.lock;
    String record = LockEntry.abandonmentFile(other.entry().run());

    Report report = takingOver().run().orThrow();

    assertThat(other.lock).isEmpty();
    assertThat(other.records).containsKey(record);
    assertThat(report.forced()).anyMatch(forced -> forced.endsWith("of the lock on master-1"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"away", "read-only", "carol's"})
  void takeOver_furtherLockCannotBeEnded_goesOnAndLeavesIt(String why) {
    halfWay("alice", "first-journal", survivor);
    String lock = survivor.lock.replace("alice", why.equals("carol's") ? "carol" : "alice");
    other.lock = lock;
    other.away = why.equals("away");
    other.broken = why.equals("read-only");

    takingOver().run().orThrow();

    assertThat(other.lock).isEqualTo(lock);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 60})
  void command_anotherHostWasTakenOver_readsThatLockOnlyAfterAPause(int seconds) {
    ManualClock clock = new ManualClock();
    Runbook.Builder book = book("alice", "journal").clock(clock);
    book.step(
        "first",
        new Changing(
            other,
            () -> {
              survivor.lock =
                  new LockEntry("theirs", "bob", "m", "p", clock.now(), null, "alice").text();
              clock.advance(Duration.ofSeconds(seconds));
              LockProof.of("master-1", Command.of("fence").asRoot())
                  .ifPresent(proof -> world.values.put("fenced", "yes"));
            }));

    Report report = book.build().run();

    assertThat(world.values.containsKey("fenced")).isEqualTo(seconds == 1);
    assertThat(report.outcome() == Outcome.DONE).isEqualTo(seconds == 1);
  }

  @Test
  void plan_firstStepChangesNothing_isRefusedForTheNext() {
    halfWay("alice", "first-journal", survivor);
    Runbook.Builder book = book("bob", "journal");
    book.step("look", TestStep.unchanged("all there"));
    book.step("first", world.setting("a"));
    assertThat(book.build().plan().refusals())
        .extracting(Refusal::code)
        .containsExactly(Code.HOST_LOCKED);
  }

  @Test
  void resume_killedBeforeItsLocksWereGivenBack_givesThemBackThoughAllIsDone() {
    Runbook runbook = alices(world.setting("a"));
    assertThat(runbook.run().outcome()).isEqualTo(Outcome.DONE);
    String run = JournalFiles.entries(folder.resolve("journal")).get(0).detail();
    survivor.lock =
        new LockEntry(run, "alice", "m", "p", new ManualClock().now(), "/journal", null).text();
    assertThat(runbook.resume().outcome()).isEqualTo(Outcome.DONE);
    assertThat(survivor.lock).isEmpty();
  }

  @Test
  void run_lockCannotBeSetOnAHostThatAnswers_isRefusedWithNothingChanged() {
    other.broken = true;
    Runbook.Builder book = book("alice", "journal");
    book.step("first", world.setting("a"));
    Report report = book.build().run();
    assertThat(report.outcome()).isEqualTo(Outcome.REFUSED);
    assertThat(report.failure()).hasMessageContaining("READ_ONLY");
    assertThat(book.build().plan().refusals())
        .extracting(Refusal::code)
        .containsExactly(Code.READ_ONLY);
    assertThat(world.values).isEmpty();
    assertThat(survivor.lock).isEmpty();
  }

  @Test
  void resume_runThatFailedHalfWay_entersItsOwnLocksAndGivesThemBack() {
    halfWay("alice", "journal", survivor);
    String run = survivor.entry().run();
    assertThat(survivor.entry().journal()).isEqualTo(folder.resolve("journal").toString());
    Runbook.Builder book = book("alice on another machine", "journal");
    book.step("first", world.setting("a"));
    Report report = book.build().resume().orThrow();
    assertThat(report.run()).isEqualTo(run);
    assertThat(survivor.lock).isEmpty();
  }

  @Test
  void resume_refusedAfterChanges_keepsTheLocks() {
    Runbook.Builder book = book("alice", "journal");
    book.step("first", world.setting("a"));
    book.step("second", TestStep.refusing(Code.DISK_FULL, "No room."));
    Runbook runbook = book.build();
    assertThat(runbook.run().outcome()).isEqualTo(Outcome.REFUSED);
    assertThat(survivor.lock).isNotEmpty();
    assertThat(runbook.resume().outcome()).isEqualTo(Outcome.REFUSED);
    assertThat(survivor.lock).isNotEmpty();
  }

  @Test
  void run_crashedWhileTakingTheLocks_canBeResumed() {
    other.beforeSetting =
        () -> {
          throw new World.Crash();
        };
    Runbook runbook = alices(world.setting("a"));
    assertThatThrownBy(runbook::run).isInstanceOf(World.Crash.class);
    assertThat(survivor.lock).isNotEmpty();
    assertThat(other.lock).isEmpty();
    other.beforeSetting = () -> {};
    assertThat(runbook.resume().outcome()).isEqualTo(Outcome.DONE);
    assertThat(survivor.lock).isEmpty();
  }

  @Test
  void run_takesOverFromWhomItNames_showsItInPlanAndReport() {
    halfWay("alice", "first-journal", survivor);
    Runbook.Builder book = book("bob", "journal").takeOver("alice");
    book.step("first", world.setting("a"));
    Runbook runbook = book.build();
    RunbookPlan plan = runbook.plan();
    assertThat(plan.refusals()).isEmpty();
    assertThat(plan.forced()).containsExactly("takeOver(alice) of the lock on master-0");
    Report report = runbook.run(plan).orThrow();
    assertThat(report.forced()).containsExactly("takeOver(alice) of the lock on master-0");
    assertThat(events.of(Event.Line.class))
        .extracting(Event.Line::text)
        .anySatisfy(
            line -> assertThat(line).contains("was locked by alice", "taken the lock over"));
    assertThat(survivor.lock).isEmpty();
  }

  @Test
  void resume_newRunInTheSameJournal_getsTheLocksOfTheRunBefore() {
    halfWay("alice", "journal", survivor);
    Runbook.Builder book =
        Runbook.named("next outage").journal(folder.resolve("journal")).lockOn(survivor.port());
    book.step("first", world.setting("a"));

    assertThat(book.build().resume(book.build().planResume()).outcome()).isEqualTo(Outcome.DONE);
    assertThat(survivor.lock).isEmpty();
  }

  @Test
  void planResume_runThatHoldsItsLocks_isNotRefusedForThem() {
    halfWay("alice", "journal", survivor);
    Runbook.Builder book = book("bob", "journal");
    book.step("first", world.setting("a"));

    assertThat(book.build().plan().refusals()).isNotEmpty();
    assertThat(book.build().planResume().refusals()).isEmpty();
  }

  @Test
  void run_wasTakenOverFromMeanwhile_stopsBeforeItsNextStep() {
    Runbook.Builder book = book("alice", "journal");
    book.step("first", world.setting("a"));
    book.step("second", changing(survivor));
    String theirs =
        new LockEntry("theirs", "bob", "m", "p", new ManualClock().now(), "/j", "alice").text();
    Runbook runbook =
        book.listener(
                event -> {
                  if (event instanceof Event.StepFinished) {
                    survivor.lock = theirs;
                  }
                })
            .build();
    assertThat(runbook.run().failure()).hasMessageContaining("master-0 is locked by bob");
    assertThat(survivor.lock).isEqualTo(theirs);
  }

  @Test
  void plan_hostAway_isToldAndDoesNotStopTheRun() {
    other.away = true;
    Runbook runbook = alices(world.setting("a"));
    assertThat(runbook.plan().details())
        .contains("master-1 is not locked, because it cannot be reached (HOST_UNREACHABLE)");
    assertThat(runbook.run().outcome()).isEqualTo(Outcome.DONE);
    assertThat(survivor.lock).isEmpty();
  }

  @Test
  void carryOut_operationByItself_isKeptOutByARunAndKeepsOthersOut() {
    halfWay("alice", "journal", survivor);
    RunContext run = contextOf("bob");
    assertThatThrownBy(() -> run.carryOut(changing(survivor)))
        .isInstanceOf(RefusedException.class)
        .hasMessageContaining("locked by alice");
    survivor.lock = "";
    run.carryOut(changing(survivor));
    assertThat(survivor.lock).isEmpty();
    assertThat(world.values).containsEntry("lock", "bob");
  }

  @Test
  void carryOut_leftByACrashOfThisProcess_isTakenAgain() {
    RunContext first = contextOf("alice");
    assertThatThrownBy(() ->
            first.carryOut(
                new Changing(
                    survivor,
                    () -> {
                      throw new World.Crash();
                    })))
        .isInstanceOf(World.Crash.class);
    assertThat(survivor.lock).isNotEmpty();
    assertThatThrownBy(() -> contextOf("bob").carryOut(changing(survivor)))
        .isInstanceOf(RefusedException.class);
    contextOf("alice").carryOut(changing(survivor));
    assertThat(survivor.lock).isEmpty();
  }

  @Test
  void carryOut_whileAnotherOfThisProcessIsAtWork_isRefused() {
    contextOf("alice")
        .carryOut(
            new Changing(
                survivor,
                () ->
                    assertThatThrownBy(() -> contextOf("alice").carryOut(changing(survivor)))
                        .isInstanceOf(RefusedException.class)
                        .hasMessageContaining("locked by alice")));
    assertThat(survivor.lock).isEmpty();
  }

  @Test
  void change_lockIsGoneWithinTheStep_neitherActsNorCleansUp() {
    List<String> done = new ArrayList<>();
    Runbook.Builder book = book("alice", "journal");
    book.step(
        "first",
        TestStep.acting(run -> {
          run.change(TestStep.FIRST, () -> other.lock = "");
          try {
            run.change(TestStep.SECOND, () -> done.add("second"));
          } finally {
            run.change(TestStep.FIRST, () -> done.add("undo"));
          }
          return "";
        }));

    Report report = book.build().run();

    assertThat(done).isEmpty();
    assertThat(report.failure()).hasMessageContaining("somebody has removed it");
    assertThat(report.remaining()).isEmpty();
  }

  @Test
  void change_sameRunWasResumedElsewhere_stops() {
    Runbook.Builder second = book("alice", "copy").runId(new RunId("same"));
    second.step("first", failingHalfWay());
    Runbook.Builder first = book("alice", "journal").runId(new RunId("same"));
    first.step(
        "first",
        TestStep.acting(run -> {
          run.change(TestStep.FIRST, () -> second.build().run());
          run.change(TestStep.SECOND, () -> {});
          return "";
        }));

    assertThat(first.build().run().failure()).hasMessageContaining("no longer owns the lock");
  }

  @Test
  void carryOut_twoOperationsShareAContext_holdTheLockUntilTheLastEnds() {
    RunContext shared = contextOf("alice");

    shared.carryOut(
        new Changing(
            survivor,
            () -> {
              shared.carryOut(changing(survivor));
              assertThat(survivor.lock).isNotEmpty();
            }));

    assertThat(survivor.lock).isEmpty();
  }

  @Test
  void change_noLockedHostAnswers_isNotMade() {
    Runbook.Builder book = book("alice", "journal");
    book.step(
        "first",
        TestStep.acting(run -> {
          other.away = true;
          run.change(TestStep.FIRST, () -> survivor.away = true);
          run.change(TestStep.SECOND, () -> {});
          return "";
        }));

    RecoveryException failure = requireNonNull(book.build().run().failure());

    assertThat(failure.found()).contains("cannot prove");
    assertThat(failure.changed()).containsExactly(TestStep.FIRST);
  }

  @ParameterizedTest
  @ValueSource(strings = {"fence@", "fence/"})
  void change_hostWasAwayAtTheStart_locksItFirst(String id) {
    other.away = true;
    String name = other.port().name();
    Runbook.Builder book = book("alice", "journal");
    book.step(
        "first",
        TestStep.acting(run -> {
          other.away = false;
          run.change(
              Change.of(id + name, "fence", name, "", ""),
              () -> assertThat(other.lock).contains("alice"));
          return "";
        }));

    assertThat(book.build().run().outcome()).isEqualTo(Outcome.DONE);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void resume_runWasAbandonedOrTakenOver_needsANewAcceptance(boolean takenOver) {
    halfWay("alice", "journal", survivor);
    Runbook rest = alices(world.setting("a"));
    RunbookPlan earlier = rest.planResume();
    if (takenOver) {
      RunContext.builder().owner("bob").takeOver("alice").build().carryOut(changing(survivor));
    } else {
      abandon();
    }

    assertThatThrownBy(() -> rest.resume(earlier)).hasMessageContaining("PLAN_DRIFTED");
    assertThat(rest.resume().failure())
        .hasMessageContaining(takenOver ? "was taken over by bob" : "was abandoned by bob");
    assertThat(survivor.lock).isEmpty();
    survivor.away = true;
    assertThat(rest.resume().failure()).hasMessageContaining("PLAN_DRIFTED");
    assertThat(world.values).doesNotContainKey("a");

    assertThat(rest.planResume().summary()).contains("bob");
    assertThat(rest.resume(rest.planResume()).outcome()).isEqualTo(Outcome.DONE);
  }

  @Test
  void resume_acceptedAfterAnAbandonment_asksAgainOnlyAfterTheNext() {
    halfWay("alice", "journal", survivor);
    abandon();
    Runbook rest =
        alices(
            new Changing(
                survivor,
                () -> {
                  throw new IllegalStateException("broken");
                }));

    assertThat(rest.resume(rest.planResume()).failure()).hasMessageContaining("broken");
    survivor.lock = "";
    assertThat(rest.resume().failure()).hasMessageContaining("broken");
    abandon();
    assertThat(rest.resume().failure()).hasMessageContaining("was abandoned by bob");
  }

  @Test
  void resume_abandonmentCannotBeRead_changesNothing() {
    halfWay("alice", "journal", survivor);
    abandon();
    survivor.recordsUnreadable = true;

    assertThat(alices(world.setting("a")).resume().failure()).hasMessageContaining("Not read.");
    assertThat(world.values).isEmpty();
  }

  /** Its command may run on the application's pool, and then carries no proof. */
  @Test
  void change_idNamesTheHostWhoseLockIsLost_isNotMade() {
    Change swap = Change.of("swap@master-0", "swap", "master-0", "old", "new");
    Runbook book =
        alices(
            TestStep.acting(run -> {
              survivor.lock = "";
              run.change(swap, () -> world.values.put("swapped", "yes"));
              return "";
            }));

    assertThat(book.run().failure()).hasMessageContaining("no longer owns the lock");
    assertThat(world.values).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void resume_earlierAttemptLockedAHostThatIsOnlyKnownNow_freesIt(boolean earlierRelease)
      throws IOException {
    LockableHost third = new LockableHost("master-2");
    halfWay("alice", "journal", third);
    if (earlierRelease) {
      Path journal = folder.resolve("journal");
      Files.write(
          journal,
          Files.readAllLines(journal).stream()
              .filter(line -> !line.contains("lockedHosts"))
              .toList());
    }

    alices(changingTheSurvivorAndKnowing(third)).resume().orThrow();

    assertThat(third.lock).isEmpty();
  }

  @Test
  void change_checkWasLeftDueByAnEarlierAttempt_passesItFirst() {
    List<String> done = new ArrayList<>();
    Runbook book =
        alices(
            TestStep.acting(run -> {
              Permissions.of(run)
                  .withCheck(
                      () -> done.add("check"),
                      () -> run.change(TestStep.FIRST, () -> done.add("change")));
              Permissions.of(run).setCheckDue(true);
              throw new IllegalStateException("broken");
            }));

    book.run();
    book.resume();

    assertThat(done).containsExactly("change", "check", "change");
  }

  private Runbook alices(RecoveryStep<?> step) {
    Runbook.Builder book = book("alice", "journal");
    book.step("first", step);
    return book.build();
  }

  private static RunContext contextOf(String owner) {
    return RunContext.builder().owner(owner).build();
  }

  private void abandon() {
    Plan plan = Plan.of("abandon", "run").add(new Abandons(survivor.entry().run())).build();
    Runbook.Builder book =
        Runbook.named("abandon").owner("bob").lockOn(survivor.port(), other.port());
    book.step("abandon", TestStep.with(plan, run -> ""));
    book.build().run().orThrow();
  }

  /** Bob changes only the survivor, and has a connection to the other host. */
  private Runbook takingOver() {
    Runbook.Builder book = Runbook.named("test book").owner("bob").takeOver("alice");
    book.step("first", changingTheSurvivorAndKnowing(other));
    return book.build();
  }

  private RecoveryStep<String> changingTheSurvivorAndKnowing(LockableHost known) {
    Changing step = changing(survivor);
    return new ForwardingStep<>(
        step,
        run -> {
          Permissions.of(run).addKnownHosts(List.of(known.port()));
          return step.prepare(run);
        });
  }

  private Runbook.Builder book(String owner, String journal) {
    return Runbook.named("test book")
        .journal(folder.resolve(journal))
        .listener(events)
        .owner(owner)
        .lockOn(other.port(), survivor.port());
  }

  /** A run that has changed something and then failed. */
  private void halfWay(String owner, String journal, LockableHost host) {
    Runbook.Builder book =
        Runbook.named("test book")
            .journal(folder.resolve(journal))
            .owner(owner)
            .lockOn(host.port());
    book.step("first", failingHalfWay());
    assertThat(book.build().run().outcome()).isEqualTo(Outcome.FAILED);
    assertThat(host.entry().owner()).isEqualTo(owner);
  }

  private static RecoveryStep<String> failingHalfWay() {
    return afterFirstChange(run -> {
      throw new IllegalStateException("broken");
    });
  }

  private RecoveryStep<String> looking(Runnable look) {
    return TestStep.with(
        Plan.of("look", "host").build(),
        run -> {
          look.run();
          return "";
        });
  }

  private Changing changing(LockableHost host) {
    return new Changing(host, () -> world.values.put("lock", host.entry().owner()));
  }

  /** A step that changes a host. */
  private record Changing(LockableHost host, Runnable act) implements RecoveryStep<String> {
    @Override
    public String operation() {
      return "change a host";
    }

    @Override
    public List<RemoteHost> hosts() {
      return List.of(host.port());
    }

    @Override
    public Prepared<String> prepare(RunContext run) {
      return new Prepared<>(
          Plan.of(operation(), "host").change(TestStep.FIRST).build(),
          acting -> {
            acting.change(TestStep.FIRST, act);
            return "";
          });
    }
  }
}
