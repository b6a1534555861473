package io.clusterrecovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.internal.shared.plan.ForwardingStep;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** A run directly after its plan. */
class JustPlannedTest {
  private final World world = new World();

  @Test
  void runJustPlanned_nothingHasChanged_preparesAStepOnlyOnceMore() {
    AtomicInteger looks = new AtomicInteger();
    var step = world.setting("a");
    Runbook book =
        book(
            "set",
            new ForwardingStep<>(
                step,
                run -> {
                  looks.incrementAndGet();
                  return step.prepare(run);
                }));

    book.runJustPlanned(book.plan()).orThrow();

    assertThat(looks).hasValue(2);
    assertThat(world.values).containsEntry("a", "a-wanted");
  }

  @Test
  void runJustPlanned_stepNeedsAnotherChange_isRefused() {
    RunbookPlan plan = book("set", world.setting("a")).plan();

    Report report = book("set", world.setting("a", "b")).runJustPlanned(plan);

    assertThat(report.failure()).hasFieldOrPropertyWithValue("code", Code.PLAN_DRIFTED);
    assertThat(world.values).isEmpty();
  }

  @Test
  void runJustPlanned_planHasOtherSteps_isRefused() {
    RunbookPlan plan = book("other", world.setting("a")).plan();

    assertThatThrownBy(() -> book("set", world.setting("a")).runJustPlanned(plan))
        .hasFieldOrPropertyWithValue("code", Code.PLAN_DRIFTED);
  }

  @Test
  void runJustPlanned_planHasARefusal_isRefused() {
    RunbookPlan plan = book("set", TestStep.refusing(Code.DISK_FULL, "No room.")).plan();

    assertThatThrownBy(() -> book("set", world.setting("a")).runJustPlanned(plan))
        .hasFieldOrPropertyWithValue("code", Code.DISK_FULL);
  }

  private static Runbook book(String name, RecoveryStep<?> step) {
    Runbook.Builder book = Runbook.named("book").listener(EventListener.NONE);
    book.step(name, step);
    return book.build();
  }
}
