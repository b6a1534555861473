package io.clusterrecovery;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.RunHistory.State;
import io.clusterrecovery.internal.journal.Journal;
import io.clusterrecovery.internal.journal.JournalEntry.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An approval covers one plan of one outage. */
class ApprovalTest {
  private static final Change UPLOAD = Change.of("upload", "upload", "m0", "missing", "there");
  private static final Change REPLACE = Change.of("replace", "replace data", "m0", "old", "new");
  private static final Master M3 = new Master("m3", "10.0.0.13");

  @TempDir Path folder = Path.of("");
  private final World world = new World();
  private final List<String> tokens = new ArrayList<>();
  private Master survivor = new Master("m0", "10.0.0.10");
  private Master lost = new Master("m1", "10.0.0.11");
  private Master fresh = M3;
  private String loss = "nothing";
  private boolean restored;
  private int restores;
  private boolean growthRefuses;
  private @Nullable Code gate;

  @Test
  void resume_finishedRunInTheNextOutage_isRefusedAndLeavesTheJournal() throws IOException {
    begin().orThrow();
    String lines = Files.readString(journal());
    restored = false;

    assertRefused(Code.RUN_ENDED, "has finished", book()::resume);

    assertThat(restores).isOne();
    assertThat(journal()).hasContent(lines);
  }

  @Test
  void resume_finishedRunWhoseStepMakesAChangeThatItDidNotPlan_isRefused() {
    Runbook.Builder book = Runbook.named("book").journal(journal());
    book.step(
        "approve",
        TestStep.with(
            Plan.of("approve", "m3").build(),
            run -> {
              run.change(REPLACE, () -> restores++);
              return "";
            }));
    book.build().run().orThrow();

    assertRefused(Code.RUN_ENDED, "has finished", book.build()::resume);
    assertThat(restores).isOne();
  }

  @Test
  void resumeWithAPlan_afterAFinishedRun_beginsANewRunWithValuesOfItsOwn() {
    RunbookPlan first = book().plan();
    Report before = book().run(first).orThrow();
    restored = false;
    world.values.clear();
    assertRefused(Code.PLAN_DRIFTED, "begins a new run", () -> book().resume(first));

    RunbookPlan second = book().planResume();
    assertThat(book().needsAcceptance(second)).isTrue();
    Report after = book().resume(second).orThrow();

    assertThat(second.toString()).contains("begins a new run after run " + before.run());
    assertThat(after.run()).isNotEqualTo(before.run());
    assertThat(after.steps().get(0).changes()).containsExactly(UPLOAD, REPLACE);
    assertThat(tokens).hasSize(2).doesNotHaveDuplicates();
    assertThat(book().history().report().orElseThrow().run()).isEqualTo(after.run());
    restored = false;
    world.values.clear();
    assertRefused(Code.PLAN_DRIFTED, after.run(), () -> book().resume(second));
  }

  @Test
  void resume_unfinishedRunInTheNextOutage_doesNotRestoreAgain() {
    Report first = stopAfterTheRestore();
    restored = false;

    assertRefused(Code.RUN_ENDED, "has restored quorum already", book().resume());
    assertRefused(Code.RUN_ENDED, "has restored quorum already", book().resume());

    assertThat(restores).isOne();
    assertThat(book().resume(book().planResume()).orThrow().run()).isNotEqualTo(first.run());
  }

  @Test
  void resume_afterTheRestore_needsNoAcceptance_andReportsTheWholeRun() {
    stopAfterTheRestore();
    assertThat(book().needsAcceptance(book().planResume())).isFalse();
    growthRefuses = true;

    Report report = book().resume();

    assertThat(report.outcome()).isEqualTo(Outcome.REFUSED);
    assertThat(report.exitStatus()).isEqualTo(5);
    assertThat(report.steps().get(0).outcome()).isEqualTo(Outcome.DONE);
    assertThat(report.steps().get(0).changes()).containsExactly(UPLOAD, REPLACE);
    assertThat(report.toString())
        .contains("Changed so far: restore quorum (2 changes).")
        .endsWith("resume the run. These steps are not done: grow etcd.");
    assertThat(report.toHtml()).contains("<td>replace data on m0; afterwards: new</td>");
  }

  @Test
  void resume_beforeEtcdWasReplaced_goesOn_butAnUnattendedProgramMustAsk() {
    gate = Code.HOST_UNREACHABLE;
    assertThat(begin().outcome()).isEqualTo(Outcome.FAILED);
    gate = null;

    assertThat(book().needsAcceptance(book().planResume())).isTrue();
    assertThat(book().resume().outcome()).isEqualTo(Outcome.DONE);
  }

  @Test
  void resume_afterQuorumHadReturned_needsANewPlan() {
    gate = Code.QUORUM_IS_THERE;
    begin();
    gate = null;

    assertRefused(Code.PLAN_DRIFTED, "has had quorum again", book().resume());

    assertThat(restores).isZero();
    assertThat(book().resume(book().planResume()).outcome()).isEqualTo(Outcome.DONE);
  }

  @Test
  void resume_nothingWasChangedAndMoreWouldBeLostNow_needsANewPlan() {
    store(book().plan().toJson());
    loss = "a week of writes";

    Report report = book().resume();

    assertRefused(Code.PLAN_DRIFTED, "now: would be lost: a week", report);
    assertThat(report.exitStatus()).isEqualTo(4);
    assertThat(report.remaining()).isEmpty();
  }

  @Test
  void resume_otherLostMaster_needsANewPlan() {
    stopAfterTheRestore();
    lost = new Master("m2", "10.0.0.12");

    assertThat(book().needsAcceptance(book().planResume())).isTrue();
    assertRefused(Code.PLAN_DRIFTED, "now: lost master: m2", book().resume());
  }

  @Test
  void planResume_otherSurvivor_isANewRun() {
    gate = Code.HOST_UNREACHABLE;
    begin();
    survivor = new Master("m2", "10.0.0.12");

    assertRefused(Code.PLAN_DRIFTED, "now: surviving master: m2", book().resume());
    assertThat(book().planResume().toString()).contains("begins a new run");
  }

  @Test
  void resumeWithAPlan_correctedAddress_continuesTheSameRun_andCountsFromThenOn() {
    Report first = stopAfterTheRestore();
    fresh = new Master("m3", "10.0.0.31");
    assertRefused(Code.PLAN_DRIFTED, "now: new master: m3 at 10.0.0.31", book().resume());
    growthRefuses = true;
    book().resume(book().planResume());
    growthRefuses = false;

    Report report = book().resume().orThrow();

    assertThat(report.run()).isEqualTo(first.run());
    assertThat(report.decisions()).filteredOn(d -> d.kind() == Decision.Kind.ACCEPTED).hasSize(2);
  }

  @Test
  void resume_planOfAnEarlierReleaseWithoutTheNewAddress_isAskedForAgain() {
    store(ofEarlierRelease("10.0.0.130"));

    assertRefused(Code.PLAN_OF_OTHER_VERSION, "m3 at 10.0.0.13", book().resume());

    assertThat(restores).isZero();
    assertThat(book().resume(book().planResume()).orThrow().run()).isEqualTo("earlier");
  }

  @Test
  void resume_planOfAnEarlierReleaseWithTheNewAddressInDns_goesOn() {
    store(ofEarlierRelease("10.0.0.13 (TTL 60 s)"));

    assertThat(book().resume().outcome()).isEqualTo(Outcome.DONE);
  }

  @Test
  void resume_changesOfAnEarlierRelease_areInTheReport() {
    store(ofEarlierRelease("10.0.0.13"));
    try (Journal lines = Journal.open(journal(), Clock.system())) {
      lines.append(Kind.STEP, "restore quorum", "");
      for (Change change : List.of(REPLACE, Change.of("stop/api", "stop the API", "", "", ""))) {
        lines.append(Kind.INTENT, "restore quorum/" + change.id(), change.what());
        lines.append(Kind.DONE, "restore quorum/" + change.id(), change.what());
      }
    }
    restored = true;

    List<Change> changes = book().resume().orThrow().steps().get(0).changes();

    assertThat(changes).startsWith(REPLACE).extracting(Change::id).endsWith("stop/api");
  }

  @Test
  void resume_stepThatWasRefusedForItsOtherChanges_isRefusedAgain() {
    Runbook.Builder book = Runbook.named("book").journal(journal());
    world.values.put("b", "b-wanted");
    book.step("first", TestStep.with(Plan.of("x", "x").build(), run -> world.values.remove("b")));
    book.step("second", world.setting("b"));
    book.build().run(book.build().plan());

    assertRefused(Code.PLAN_DRIFTED, "set on b", book.build().resume());
  }

  @Test
  void resume_runThatWasRolledBack_isRefused_andHasNoTasks() {
    gate = Code.HOST_UNREACHABLE;
    begin();
    gate = null;
    assertThat(RunHistory.read(journal()).remaining()).containsExactly("Wipe m1.");

    rollBack("refused", TestStep.refusing(Code.ROLLBACK_WOULD_LOSE, "Others have joined."));
    assertThat(RunHistory.read(journal()).state()).isEqualTo(State.STOPPED);
    RecoveryStep<String> crashing =
        TestStep.acting(run -> {
          run.change(TestStep.FIRST, () -> {});
          throw new World.Crash();
        });
    assertThatThrownBy(() -> rollBack("crashed", crashing)).isInstanceOf(World.Crash.class);

    assertRefused(Code.RUN_ENDED, "was rolled back", book()::resume);
    assertThat(RunHistory.read(journal()).state()).isEqualTo(State.ROLLED_BACK);
    assertThat(RunHistory.read(journal()).remaining()).isEmpty();
    assertThat(restores).isZero();
  }

  @Test
  void plan_showsAndFingerprintsEachNewAddress() {
    RunbookPlan plan = book().plan();
    fresh = new Master("m3", "10.0.0.31");

    assertThat(plan.toString()).contains("\n  joins    m3 at 10.0.0.13\n");
    assertThat(plan.toJson()).contains("\"fingerprint\":\"" + plan.fingerprint());
    assertThat(book().plan().fingerprint()).isNotEqualTo(plan.fingerprint());
  }

  @Test
  void build_newMasterThatLaterStepsWouldRefuse_isRefusedAtOnce() {
    fresh = new Master("m3", "10.0.0.313");
    assertThatThrownBy(this::book).hasMessageContaining("'10.0.0.313' of master m3 is neither");
    fresh = new Master("m0", "10.0.0.13");
    assertThatThrownBy(this::book).hasMessage("two masters have the same name: m0");

    fresh = new Master("Etcd_3", "10.0.0.13");
    assertThat(book().plan().refusals()).as("only a member of etcd").isEmpty();
    assertThatThrownBy(recovery().nodes(found -> world.setting("nodes"))::build)
        .hasMessageStartingWith("'Etcd_3' cannot be the name of a node");
  }

  private Report begin() {
    return book().run(book().plan());
  }

  private Report stopAfterTheRestore() {
    growthRefuses = true;
    Report report = begin();
    growthRefuses = false;
    return report;
  }

  private void rollBack(String ownJournal, RecoveryStep<String> step) {
    Runbook.Builder book =
        Runbook.named("roll back").journal(folder.resolve(ownJournal)).undoing(journal());
    book.step("roll back", step);
    book.build().run();
  }

  /** Writes the journal of a run that was killed before its first step. */
  private void store(String accepted) {
    try (Journal lines = Journal.open(journal(), Clock.system())) {
      lines.append(Kind.RUN, "book", "earlier");
      lines.append(Kind.VALUE, "accepted-plan", accepted);
    }
  }

  private static String ofEarlierRelease(String record) {
    Plan restore = Plan.of("restore quorum", "m0").change(UPLOAD).change(REPLACE).build();
    Plan dns = Plan.of("dns", "zone").change(Change.of("e1", "point", "e1", "", record)).build();
    return new RunbookPlan(
            "book",
            List.of(
                new RunbookPlan.Ahead("restore quorum", restore, List.of()),
                new RunbookPlan.Ahead("correct DNS", dns, List.of())))
        .toJson()
        .replaceFirst("\"version\":\"\\d+\"", "\"version\":\"3\"");
  }

  private Path journal() {
    return folder.resolve("journal");
  }

  private Runbook book() {
    return recovery().build().runbook("book").journal(journal()).build();
  }

  private LostMastersRecoveryBuilder<String> recovery() {
    return LostMastersRecovery.restoring(new TestStep<>("restore quorum", this::restore))
        .survivors(survivor)
        .lost(lost)
        .masters(fresh)
        .growth(found ->
            growthRefuses
                ? TestStep.refusing(Code.HOST_UNREACHABLE, "m3 is off.")
                : world.setting(fresh.name()));
  }

  private Prepared<String> restore(RunContext looking) {
    Plan.Builder plan = Plan.of("restore quorum", survivor.name());
    if (restored) {
      return new Prepared<>(plan.build(), run -> "restored");
    }
    Function<RunContext, String> act =
        run -> {
          tokens.add(run.once("token", () -> "token-" + tokens.size()));
          run.change(UPLOAD, () -> {});
          if (gate != null) {
            throw run.failure(gate, "The gate is closed.", "Look.", null);
          }
          run.change(REPLACE, () -> restores++);
          restored = true;
          return "restored";
        };
    plan.fact("would be lost", loss).change(UPLOAD).change(REPLACE).remains("Wipe m1.");
    return new Prepared<>(plan.build(), act);
  }

  private static void assertRefused(Code code, String found, Report report) {
    assertRefused(
        code,
        found,
        () -> {
          throw requireNonNull(report.failure(), "the run has succeeded");
        });
  }

  private static void assertRefused(Code code, String found, ThrowingCallable call) {
    assertThatThrownBy(call)
        .isInstanceOfSatisfying(RefusedException.class, e -> assertThat(e.code()).isEqualTo(code))
        .hasMessageContaining(found);
  }
}
