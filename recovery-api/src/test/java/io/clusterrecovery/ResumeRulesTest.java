package io.clusterrecovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.internal.journal.Attempts;
import io.clusterrecovery.internal.journal.JournalEntry;
import io.clusterrecovery.internal.shared.plan.OldData;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ResumeRulesTest {
  private static final String STEP = RecoveryPart.RESTORE.title();
  private static final Attempts ON_A =
      Attempts.of(
          List.of(
              new JournalEntry(Instant.EPOCH, JournalEntry.Kind.RUN, "book", "run-1"),
              new JournalEntry(
                  Instant.EPOCH,
                  JournalEntry.Kind.VALUE,
                  Attempts.ACCEPTED,
                  new RunbookPlan(
                          "book",
                          List.of(new RunbookPlan.Ahead(STEP, restore("a").build(), List.of())))
                      .toJson())));

  @ParameterizedTest
  @CsvSource({"RUN_ENDED, true", "PLAN_DRIFTED, true", "QUORUM_UNKNOWN, false"})
  void needsNewRun_restoreThatRefuses_byItsCode(Code code, boolean needed) {
    Plan now = restore("a").refuse(code, "Found.", "Next.").build();

    assertThat(ResumeRules.needsNewRun(STEP, now, ON_A)).isEqualTo(needed);
  }

  @Test
  void refusal_planThatNamesItsSurvivorOnlyAsTarget_coversNoOther() {
    assertThat(ResumeRules.refusal(STEP, restore("a").build(), ON_A, OldData.NONE)).isEmpty();
    assertThat(
            ResumeRules.refusal(STEP, restore("b").build(), ON_A, OldData.NONE).map(Refusal::found))
        .contains("The accepted plan is for a, but the run would now restore b.");
    assertThat(ResumeRules.needsNewRun(STEP, restore("b").build(), ON_A)).isTrue();
  }

  private static Plan.Builder restore(String survivor) {
    return Plan.of(STEP, survivor)
        .change(Change.of("swap", "swap the data", survivor, "old", "new"));
  }
}
