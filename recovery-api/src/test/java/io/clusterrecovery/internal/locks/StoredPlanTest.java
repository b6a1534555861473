package io.clusterrecovery.internal.locks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.Code;
import io.clusterrecovery.ManualClock;
import io.clusterrecovery.Outcome;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.Report;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.RunId;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.RunbookPlan;
import io.clusterrecovery.StoredFiles;
import io.clusterrecovery.StoredReports;
import io.clusterrecovery.TestStep;
import io.clusterrecovery.World;
import io.clusterrecovery.internal.shared.files.SdkBuild;
import io.clusterrecovery.internal.shared.host.LockEntry;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Plans, reports and locks of the first release are read whole; a plan is known to be of it. */
class StoredPlanTest {
  private static final Plan CHANGING =
      Plan.of("restore quorum", "master-0")
          .fact("quorum", "1 of 3 voters answers")
          .change(TestStep.FIRST)
          .change(TestStep.SECOND.withoutUndo())
          .build();

  @Test
  void fromJson_planOfTheFirstRelease_isWholeAndSaysSo() {
    Plan plan = Plan.fromJson(StoredFiles.text("plan.json"));

    assertThat(plan.operation()).isEqualTo("restore quorum");
    assertThat(plan.target()).isEqualTo("master-0");
    assertThat(plan.facts()).isEqualTo(CHANGING.facts());
    assertThat(plan.changes()).isEqualTo(CHANGING.changes());
    assertThat(plan.notes()).hasSize(2).startsWith("term 7");
    assertThat(plan.notes().get(1)).contains("another version");
    assertThat(plan.fingerprint()).isEqualTo("10b5a47097b5aed11db727bbc6c098f6");
    assertThat(Plan.fromJson(plan.toJson())).isEqualTo(plan);
  }

  @Test
  void fromJson_refusingPlanOfTheFirstRelease_hasItsRefusals() {
    Plan plan = Plan.fromJson(StoredFiles.text("refusing-plan.json"));

    assertThat(plan.refusals())
        .containsExactly(
            new Refusal(Code.QUORUM_IS_THERE, "etcd still has quorum.", "Don't restore."));
    assertThat(plan.forced()).containsExactly("namingLoss");
    assertThat(plan.fingerprint()).isEqualTo("e8cc5ecbcf6dce99cb0f209d57d84f29");
  }

  @Test
  void carryOut_planOfTheFirstReleaseInTheSameWords_isCarriedOut() {
    Plan accepted = Plan.fromJson(StoredFiles.text("plan.json"));

    String result =
        RunContext.standalone().carryOut(TestStep.with(CHANGING, run -> "done"), accepted);

    assertThat(result).isEqualTo("done");
  }

  @Test
  void carryOut_planOfTheFirstReleaseInOtherWords_isRefusedAsOfAnotherVersion() {
    Plan accepted = Plan.fromJson(StoredFiles.text("plan.json"));
    Plan now = reworded();

    assertThatThrownBy(
            () -> RunContext.standalone().carryOut(TestStep.with(now, run -> "never"), accepted))
        .isInstanceOfSatisfying(
            RefusedException.class,
            e -> {
              assertThat(e.code()).isEqualTo(Code.PLAN_OF_OTHER_VERSION);
              assertThat(e.found())
                  .contains("another version", "before: quorum: 1 of 3 voters answers")
                  .doesNotContain("since the plan was made");
              assertThat(e.next()).startsWith("Make a new plan");
            });
  }

  @Test
  void carryOut_planOfThisVersionThatWasStored_isToldThatTheWorldHasChanged() {
    Plan accepted = Plan.fromJson(CHANGING.toJson());
    Plan now = reworded();

    assertThat(accepted).isEqualTo(CHANGING);
    assertThatThrownBy(
            () -> RunContext.standalone().carryOut(TestStep.with(now, run -> "never"), accepted))
        .isInstanceOfSatisfying(
            RefusedException.class, e -> assertThat(e.code()).isEqualTo(Code.PLAN_DRIFTED));
  }

  @Test
  void run_runbookPlanOfTheFirstRelease_isHeldToOrRefusedAsOfAnotherVersion() {
    RunbookPlan accepted = RunbookPlan.fromJson(StoredFiles.text("runbook-plan.json"));
    World world = new World();
    assertThat(accepted.steps())
        .extracting(RunbookPlan.Ahead::step)
        .containsExactly("settle a token", "set two", "set from results");
    assertThat(accepted.steps().get(2).scope()).containsExactly("c");
    assertThat(RunbookPlan.fromJson(accepted.toJson())).isEqualTo(accepted);

    world.values.put("b", "other");
    assertThatThrownBy(() -> book(world).run(accepted))
        .isInstanceOfSatisfying(
            RefusedException.class,
            e -> {
              assertThat(e.code()).isEqualTo(Code.PLAN_OF_OTHER_VERSION);
              assertThat(e.found()).contains("step 'set two'", "from other");
            });
    assertThat(world.writes).isEmpty();

    world.values.clear();
    assertThat(book(world).run(accepted).outcome()).isEqualTo(Outcome.DONE);
  }

  @Test
  void toJson_reportOfTheFirstRelease_isWrittenTheSameWithWhatIsNew() {
    String stored = StoredFiles.text("failed-report.json");

    Report report = StoredReports.read(stored);

    assertThat(report.outcome()).isEqualTo(Outcome.FAILED);
    assertThat(report.steps()).hasSize(3);
    assertThat(report.decisions()).isEmpty();
    String sdk =
        "  \"sdk\" : {\n    \"version\" : \"%s\",\n    \"commit\" : \"%s\"\n  }"
            .formatted(SdkBuild.OWN.version(), SdkBuild.OWN.commit());
    assertThat(report.toJson())
        .isEqualTo(
            stored
                .replaceFirst("\n  \"steps\"", "\n  \"decisions\" : [],$0")
                .replaceFirst("\n  \"timeline\"", "\n  \"timeShares\" : [],$0")
                .replaceFirst("\n}", ",\n  \"remaining\" : [],\n" + sdk + "$0"));
  }

  @Test
  void decide_locksOfTheFirstRelease_areUnderstood() {
    for (String name : List.of("lock.json", "lock-without-journal.json")) {
      String stored = StoredFiles.text(name);
      assertThat(LockEntry.of(stored).text())
          .startsWith(stored.substring(0, stored.lastIndexOf('}')));
    }
    LockEntry lock = LockEntry.of(StoredFiles.text("lock.json"));
    LockRules sameRun =
        new LockRules(new RunId(lock.run()), null, "carol", null, null, left -> false);
    LockRules other = new LockRules(new RunId("other"), null, "carol", null, null, left -> false);

    assertThat(sameRun.decide("master-0", StoredFiles.text("lock.json")))
        .isInstanceOf(LockAction.Keep.class);
    assertThat(other.decide("master-0", StoredFiles.text("lock.json")))
        .isInstanceOfSatisfying(
            LockAction.Refuse.class,
            refuse ->
                assertThat(refuse.why().found())
                    .contains("alice@laptop", "2026-11-23T00:00:14Z", "/home/alice/journal"));
  }

  private static Plan reworded() {
    return Plan.of("restore quorum", "master-0")
        .fact("voters", "one of three answers")
        .change(TestStep.FIRST)
        .change(TestStep.SECOND.withoutUndo())
        .build();
  }

  private static Runbook book(World world) {
    Runbook.Builder book = Runbook.named("test book").clock(new ManualClock());
    book.step("settle a token", world.setting("x"));
    book.step("set two", world.setting("größe", "b"));
    book.step("set from results", Set.of("c"), results -> world.setting("c"));
    return book.build();
  }
}
