package io.clusterrecovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class RunFailureTest {
  private static final Change RESTORED = Change.of("r", "restore etcd", "a", "old", "new");
  private static final Change ADDED = Change.of("d", "add d", "etcd", "none", "learner");
  private static final Refusal DEAD = new Refusal(Code.HOST_UNREACHABLE, "d is off.", "Start it.");

  private final Runbook.Builder book = Runbook.named("book").listener(EventListener.NONE);

  @Test
  void orThrow_refusalAfterAnotherStepsChange_namesTheStepAndThatChange() {
    restore();
    growFailing(new RefusedException(DEAD, null));
    Report report = book.build().run();

    assertThatThrownBy(report::orThrow)
        .hasMessage(
            "Step 'grow' has stopped. The run cannot go on. Changed so far: restore (1 change). HOST_UNREACHABLE: d is off. Next: Start it.")
        .hasCause(report.failure())
        .isInstanceOfSatisfying(
            StepFailedException.class,
            thrown -> {
              assertThat(thrown.code()).isEqualTo(Code.HOST_UNREACHABLE);
              assertThat(thrown.changed()).containsExactly(RESTORED);
            });
  }

  @Test
  void orThrow_timeoutAfterAnotherStepsChange_staysATimeout() {
    restore();
    growFailing(
        new TimedOutException("d", Duration.ofSeconds(5), "off", List.of(), "Wait.", null), ADDED);

    assertThatThrownBy(book.build().run()::orThrow)
        .isInstanceOf(TimedOutException.class)
        .hasMessageContainingAll("Step 'grow'", "Changed so far: restore (1 change); add d");
  }

  @Test
  void orThrow_refusalWithoutAnyChange_staysARefusal() {
    growFailing(new RefusedException(DEAD, null));

    assertThatThrownBy(book.build().run()::orThrow)
        .isInstanceOf(RefusedException.class)
        .hasMessageContaining("nothing was changed");
  }

  private void restore() {
    book.step(
        "restore",
        new TestStep<>(
            "restore",
            _ ->
                new Prepared<>(
                    Plan.of("restore", "a").change(RESTORED).build(),
                    run -> {
                      run.change(RESTORED, () -> {});
                      return true;
                    })));
  }

  private void growFailing(RecoveryException failure, Change... first) {
    book.step(
        "grow",
        new TestStep<Boolean>(
            "grow",
            _ ->
                new Prepared<>(
                    Plan.of("grow", "d").change(ADDED).build(),
                    run -> {
                      List.of(first).forEach(change -> run.change(change, () -> {}));
                      throw failure;
                    })));
  }
}
