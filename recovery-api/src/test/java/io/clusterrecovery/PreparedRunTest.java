package io.clusterrecovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.clusterrecovery.internal.shared.plan.Replanning;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PreparedRunTest {
  private static final Change CHANGE = Change.of("c", "change it", "thing", "old", "new");

  @TempDir Path folder;
  private final ManualClock clock = new ManualClock();
  private final List<String> calls = new ArrayList<>();
  private final List<Event> events = new ArrayList<>();
  private String state = "old";

  /** It acts through the context of its preparation, as the built-in starters do. */
  private final RecoveryStep<Boolean> step =
      new TestStep<>(
          "work",
          run -> {
            calls.add(Replanning.isTentative() ? "prepare briefly" : "prepare");
            run.once("token", () -> "settled-in-plan");
            run.atEnd(() -> calls.add("release"));
            return new Prepared<>(
                Plan.of("work", "thing").fact("state", state).change(CHANGE).build(),
                acting -> {
                  assertThat(acting.runId()).isEqualTo(run.runId());
                  run.change(CHANGE, () -> calls.add("change"));
                  run.remains("Tidy up.");
                  return true;
                });
          });

  @Test
  void run_atOnce_carriesOutThePlansPreparation() {
    try (PreparedRun prepared = book().prepare()) {
      assertThat(prepared.run().orThrow().remaining()).containsExactly("Tidy up.");
      assertThatThrownBy(prepared::run).isInstanceOf(IllegalStateException.class);
    }

    assertThat(calls).containsExactly("prepare", "change", "release");
    assertThat(folder.resolve("journal")).content().contains("settled-in-plan", "work/c");
    assertThat(events).hasAtLeastOneElementOfType(Event.ChangeFinished.class);
  }

  @Test
  void run_acceptedPlan_preparesOnceMore() {
    book().run(book().plan()).orThrow();

    assertThat(calls).containsExactly("prepare", "release", "prepare", "change", "release");
  }

  @Test
  void run_late_comparesANewPlan() {
    try (PreparedRun prepared = book().prepare()) {
      clock.advance(KeptStep.FRESH.plusSeconds(1));
      state = "other";

      assertThat(catchThrowableOfType(RefusedException.class, prepared::run).code())
          .isEqualTo(Code.PLAN_DRIFTED);
    }

    assertThat(calls).containsExactly("prepare", "release", "prepare", "release");
    assertThat(folder).isEmptyDirectory();
    assertThat(events).isEmpty();
  }

  @Test
  void run_interruptedWhileItPlans_claimsNoDrift() {
    RunbookPlan plan = book().plan();
    Plan single = RunContext.builder().build().plan(step);
    List<ThrowingCallable> starts =
        List.of(
            () -> book().run(plan),
            () -> book().runAccepted(plan.fingerprint()),
            () -> RunContext.builder().build().carryOut(step, single),
            () -> {
              RunbookPlan cutShort = book().plan();
              Thread.interrupted();
              book().run(cutShort);
            });

    for (ThrowingCallable start : starts) {
      Thread.currentThread().interrupt();
      RefusedException refused = catchThrowableOfType(RefusedException.class, start);
      Thread.interrupted();

      assertThat(refused.refusals()).extracting(Refusal::code).containsExactly(Code.INTERRUPTED);
    }
    assertThat(calls).doesNotContain("change");
  }

  @Test
  void runAccepted_sameFingerprint_preparesOnce() {
    String accepted = book().plan().fingerprint();
    calls.clear();

    book().runAccepted(accepted).orThrow();

    assertThat(calls).containsExactly("prepare briefly", "change", "release");
  }

  @Test
  void prepareAccepted_otherFingerprint_discardsTheBriefPlan() {
    try (PreparedRun prepared = book().prepareAccepted("0")) {
      assertThat(prepared.plan().refusals()).isEmpty();
    }

    assertThat(calls).containsExactly("prepare briefly", "release", "prepare", "release");
  }

  @Test
  void runAccepted_otherFingerprint_changesNothing() {
    String accepted = book().plan().fingerprint();
    state = "other";

    assertThat(
            catchThrowableOfType(RefusedException.class, () -> book().runAccepted(accepted)).code())
        .isEqualTo(Code.PLAN_DRIFTED);
    assertThat(calls).doesNotContain("change").endsWith("release");
    assertThat(folder).isEmptyDirectory();
  }

  private Runbook book() {
    Runbook.Builder book =
        Runbook.named("book").clock(clock).listener(events::add).journal(folder.resolve("journal"));
    book.step("work", step);
    return book.build();
  }
}
