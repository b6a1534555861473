package io.clusterrecovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.internal.screen.RemainingTasks;
import io.clusterrecovery.internal.shared.plan.OpenTasks;
import io.clusterrecovery.internal.shared.plan.Task;
import io.clusterrecovery.internal.stored.StoredTasks;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RemainingTasksTest {
  private static final String WIPE = "Wipe the old data of <master-1>.";
  private static final String RESTART = "Restart the API servers.";
  private static final String SECTION = "\nWhat remains to do:\n  - " + WIPE;
  private static final Plan PLAN =
      Plan.of("test", "host-1").change(TestStep.FIRST).remains(WIPE).build();

  @TempDir Path folder = Path.of("");

  @Test
  void after_wrapsEachTask_andLeavesOutAnEmptySection() {
    assertThat(RemainingTasks.after("Done.", List.of())).isEqualTo("Done.");
    assertThat(RemainingTasks.after("", List.of("word ".repeat(16))))
        .isEqualTo("What remains to do:\n  -" + " word".repeat(15) + "\n    word");
  }

  @Test
  void storedText_withTasks_isTakenApart() {
    List<String> tasks = List.of("word ".repeat(30) + "- end.", WIPE);
    String text = RemainingTasks.after("Done.\nWhat remains to do:\n  - Nothing.\nMore.", tasks);

    assertThat(StoredTasks.tasksIn(text)).isEqualTo(tasks);
    assertThat(StoredTasks.withoutTasks(text)).endsWith("Nothing.\nMore.");
    assertThat(StoredTasks.tasksIn(StoredTasks.withoutTasks(text))).isEmpty();
  }

  @Test
  void plan_endsWithItsTasks_andKeepsThemInJsonAndFingerprint() {
    RunbookPlan whole = book(TestStep.with(PLAN, run -> "")).plan();

    assertThat(List.of(PLAN.toString(), PLAN.details(), whole.toString(), whole.details()))
        .allSatisfy(text -> assertThat(text).endsWith(SECTION).containsOnlyOnce(WIPE));
    assertThat(RunbookPlan.fromJson(whole.toJson()).remaining()).containsExactly(WIPE);
    assertThat(PLAN.fingerprint())
        .isNotEqualTo(Plan.of("test", "host-1").change(TestStep.FIRST).build().fingerprint());
  }

  @Test
  void plan_thatIsRefused_namesNoTask() {
    Plan refused =
        Plan.of("test", "host-1")
            .remains(WIPE)
            .refuse(Code.QUORUM_IS_THERE, "Quorum.", "Wait.")
            .build();
    RunbookPlan whole =
        book(TestStep.with(PLAN, run -> ""), TestStep.with(refused, run -> "")).plan();

    assertThat(refused.toString() + refused.details() + whole + whole.details())
        .doesNotContain(WIPE);
  }

  @Test
  void remaining_ofAStep_hasTheTasksOfItsPlanAndOfItsInnerSteps() {
    RecoveryStep<String> inner = TestStep.with(remaining(RESTART), run -> "");
    RecoveryStep<List<String>> outer =
        TestStep.with(
            PLAN,
            run -> {
              run.carryOut(inner);
              run.remains(RESTART);
              return run.remaining();
            });

    assertThat(RunContext.standalone().carryOut(outer)).containsExactly(WIPE, RESTART);
  }

  @Test
  void report_endsWithTheTasks_inEachForm() {
    Report report = book(TestStep.with(PLAN, RemainingTasksTest::changed)).run();

    assertThat(report.remaining()).containsExactly(WIPE);
    assertThat(report.toString()).endsWith(SECTION);
    assertThat(report.toJson().replaceAll("\\n\\s*", ""))
        .contains("\"remaining\" : [\"" + WIPE + "\"],\"sdk\"");
    assertThat(report.toHtml())
        .contains("<li>Wipe the old data of &lt;master-1&gt;.</li></ul></section>\n</main>");
  }

  @Test
  void report_stepRefusesBeforeItsFirstChange_hasNoTaskOfItsPlan() {
    RecoveryStep<String> refusing =
        TestStep.with(
            PLAN,
            run -> {
              throw run.failure(Code.QUORUM_IS_THERE, "Quorum is back.", "Do nothing.", null);
            });

    assertThat(book(refusing).run().remaining()).isEmpty();
  }

  @Test
  void report_lineOfAHostThatLooksLikeATask_isNoTask() {
    RecoveryStep<String> printing =
        TestStep.acting(run -> {
          run.line("remains to do: " + RESTART);
          return "";
        });

    assertThat(book(printing).run().remaining()).isEmpty();
  }

  @Test
  void resume_afterACrashInTheFirstChange_keepsTheTask_thoughTheStepPlansNothing() {
    crash();
    List<String> seen = new ArrayList<>();
    RecoveryStep<Boolean> satisfied =
        TestStep.with(Plan.of("test", "host-1").build(), run -> seen.addAll(run.remaining()));

    assertThat(book(satisfied).resume().remaining()).containsExactly(WIPE);
    assertThat(seen).containsExactly(WIPE);
  }

  @Test
  void resolved_byALaterStep_endsTheTask_alsoForLaterAttempts() {
    crash();
    RecoveryStep<String> wiping =
        TestStep.acting(run -> {
          run.resolved(WIPE);
          throw new World.Crash();
        });
    assertThatThrownBy(book(TestStep.unchanged(""), wiping)::resume)
        .isInstanceOf(World.Crash.class);

    assertThat(book(TestStep.unchanged(""), TestStep.unchanged("")).resume().remaining()).isEmpty();
  }

  @Test
  void operationByItself_thatFails_reportsItsTasksAsLines() {
    List<Event> events = new ArrayList<>();
    RunContext run = RunContext.builder().listener(events::add).build();
    RecoveryStep<String> failing =
        TestStep.with(
            PLAN,
            own -> {
              throw new IllegalStateException(changed(own));
            });

    assertThatThrownBy(() -> run.carryOut(failing)).isInstanceOf(StepFailedException.class);
    assertThat(run.remaining()).containsExactly(WIPE);
    assertThat(events)
        .last()
        .isInstanceOfSatisfying(
            Event.Line.class, line -> assertThat(line.text()).isEqualTo("remains to do: " + WIPE));
  }

  @Test
  void recovery_showsTheWarningsAndTasksOfItsChecks() {
    Plan seen = Plan.of("check", "host-1").warn("The disk is slow.").remains(RESTART).build();
    RunbookPlan plan =
        LostMastersRecovery.restoring(TestStep.with(PLAN, run -> ""))
            .check(TestStep.with(seen, run -> ""))
            .build()
            .runbook("book")
            .build()
            .plan();

    assertThat(plan.warnings()).containsExactly("The disk is slow.");
    assertThat(plan.remaining()).containsExactly(WIPE, RESTART);
  }

  @Test
  void remainsFor_laterAttemptOfAnotherStep_shortensAListAndThenClosesIt() {
    Plan.Builder plan = Plan.of("test", "host-1");
    OpenTasks.plan(
        plan,
        Task.listing(
            List.of(new Task.Part("a", "m1"), new Task.Part("b", "m10")),
            " and ",
            "Wipe %s."::formatted));
    assertThat(plan.build().details())
        .isEqualTo(Plan.of("test", "host-1").remains("Wipe m1 and m10.").build().details());
    assertThatThrownBy(book(TestStep.with(plan.build(), run -> ""), closing("other"))::run)
        .isInstanceOf(World.Crash.class);

    assertThat(openAfterLookAt("a")).containsExactly("Wipe m10.");
    assertThat(openAfterLookAt("a")).containsExactly("Wipe m10.");
    assertThat(openAfterLookAt("b")).isEmpty();
  }

  @Test
  void remainsFor_sameTextForTwoSubjects_staysUntilBothAreClosed() {
    RunContext run = RunContext.standalone();
    run.remainsFor("private zone", List.of(WIPE));
    run.remainsFor("public zone", List.of(WIPE));

    run.remainsFor("private zone", List.of());
    assertThat(run.remaining()).containsExactly(WIPE);
    run.remainsFor("public zone", List.of(RESTART));
    assertThat(run.remaining()).containsExactly(RESTART);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "Correct or delete the record etcd-1 A: it is old. | DNS_UPDATE Z1 | true",
        "Correct or delete the record etcd-1 A: it is old. | ENDPOINT | false",
        "Turn the quorum guard on again: oc patch | QUORUM_GUARD | true",
        "Make the API answer at the cluster's endpoint a. | ENDPOINT | true",
        "Update the target group a (port 1) too. | TARGET_GROUP a | true",
        "Update the target group a (port 1) too. | TARGET_GROUP b | false",
        "The optional step 'a' is not done. Why. | OPTIONAL_STEP a | true"
      })
  void remainsFor_journalWithoutSubjects_knowsATaskByItsWords(
      String task, String subject, boolean closed) {
    assertThatThrownBy(book(TestStep.with(remaining(task), run -> ""), closing("other"))::run)
        .isInstanceOf(World.Crash.class);

    assertThat(openAfterLookAt(subject)).hasSize(closed ? 0 : 1);
  }

  private List<String> openAfterLookAt(String subject) {
    assertThatThrownBy(book(TestStep.unchanged(""), closing(subject))::resume)
        .isInstanceOf(World.Crash.class);
    return RunHistory.read(folder.resolve("journal")).remaining();
  }

  private static RecoveryStep<String> closing(String subject) {
    return TestStep.acting(run -> {
      run.remainsFor(subject, List.of());
      throw new World.Crash();
    });
  }

  private void crash() {
    RecoveryStep<String> crashing =
        TestStep.with(
            PLAN,
            run -> {
              run.change(
                  TestStep.FIRST,
                  () -> {
                    throw new World.Crash();
                  });
              return "";
            });
    assertThatThrownBy(book(crashing)::run).isInstanceOf(World.Crash.class);
  }

  private static Plan remaining(String task) {
    return Plan.of("inner", "host-1").remains(task).build();
  }

  private static String changed(RunContext run) {
    run.change(TestStep.FIRST, () -> {});
    return "changed";
  }

  private Runbook book(RecoveryStep<?>... steps) {
    Runbook.Builder book = Runbook.named("book").journal(folder.resolve("journal"));
    for (int i = 0; i < steps.length; i++) {
      book.step("step " + i, steps[i]);
    }
    return book.build();
  }
}
