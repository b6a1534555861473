package io.clusterrecovery.internal.locks;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Code;
import io.clusterrecovery.Outcome;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RecoveryPart;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.TestStep;
import io.clusterrecovery.internal.stored.StoredOldData;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * An acceptance covers the old data as far as it had come, also in a plan of an earlier release.
 */
class ResumeConsentTest {
  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          a=7,        a=7,        false
          a=7,        a=8,        true
          a=7,        a=6,        false
          a=7 b=3,    a=7 b=4,    true
          a=7,        a=7 b=7,    false
          a=7,        a=7 b=8,    true
          a=7,        a=unread,   true
          a=unread,   a=unread,   false
          a=unread,   a=7,        true
          a=7,        a=damaged,  true
          a=7,          b=returned-1, true
          b=returned-1, b=returned-1, false
          b=returned-1, b=returned-2, true
          7,          a=unread,   true
          7,          b=damaged,  false
          7,          a=7,        false
          7,          a=8,        true
          """)
  void resume_afterAChange_asksIfTheOldDataHasMoved(String accepted, String now, boolean asks) {
    Runbook first = book(accepted, true);
    assertThat(first.run(first.plan()).outcome()).isEqualTo(Outcome.FAILED);
    Runbook second = book(now, false);

    RecoveryException failure = second.resume().failure();

    assertThat(failure == null ? null : failure.code()).isEqualTo(asks ? Code.PLAN_DRIFTED : null);
    if (asks) {
      assertThat(second.resume(second.planResume()).outcome()).isEqualTo(Outcome.DONE);
    }
  }

  /** A number alone gives the note of an earlier release. */
  private Runbook book(String oldData, boolean fails) {
    Plan.Builder plan = Plan.of("restore", "a").change(TestStep.FIRST);
    if (oldData.contains("=")) {
      StoredOldData.read(oldData.replace(' ', '\n').replace('=', '\t')).addTo(plan);
    } else {
      plan.note("The survivor's own data is at revision %s, raft index 9.".formatted(oldData));
    }
    Runbook.Builder book = Runbook.named("recover").journal(folder.resolve("journal"));
    book.step(
        RecoveryPart.RESTORE.title(),
        TestStep.with(
            plan.build(),
            run -> {
              run.change(TestStep.FIRST, () -> {});
              if (fails) {
                throw new IllegalStateException("broken");
              }
              return "";
            }));
    return book.build();
  }
}
