package io.clusterrecovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.internal.shared.failure.Refusals;
import io.clusterrecovery.internal.shared.plan.Permissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OldClusterGuardTest {
  private static final Refusal BACK = new Refusal(Code.LOST_MEMBER_ALIVE, "It is back.", "Choose.");

  private final List<String> calls = new ArrayList<>();

  /** The old cluster serves from this change on. */
  private String returnsAfter = "never";

  private final RecoveryStep<Boolean> restore =
      step(
          run -> Permissions.of(run).watchOldCluster("restore", this::look),
          "hold@a",
          "restart/api@a");

  @Test
  void run_asksBeforeEachStepsFirstChangeAndEachListedOneAndAtItsEnd() {
    run(
            restore,
            changing("grow/add-learner/f", "grow/start/f", "grow/add-learner/g"),
            changing("own", "more"))
        .orThrow();

    assertThat(String.join(" ", calls))
        .isEqualTo(
            "hold@a ? restart/api@a ? grow/add-learner/f grow/start/f ? grow/add-learner/g ? own more ?");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "restart/api@b",
        "open-api@a",
        "grow/add-voter/f",
        "grow/remove/b",
        "remove/1",
        "dns/z/a",
        "targets/arn/register/f"
      })
  void run_oldClusterReturnsWithinAStep_stopsBeforeTheChange(String id) {
    returnsAfter = "first";

    Report report = run(restore, changing("first", id), changing("later"));

    assertThatThrownBy(report::orThrow).hasMessageContaining("It is back.");
    assertThat(calls).contains("first").doesNotContain(id, "later");
  }

  @Test
  void run_oldClusterReturnsAfterTheLastChange_isNoSuccess() {
    returnsAfter = "last";

    Report report = run(restore, changing("last"));

    assertThat(report.outcome()).isEqualTo(Outcome.FAILED);
    assertThatThrownBy(report::orThrow)
        .isInstanceOf(StepFailedException.class)
        .hasMessageContaining("All steps are done. It is back.");
  }

  @Test
  void carryOut_operationByItself_isAskedAtItsEndAndLeavesNoLookToTheNext() {
    returnsAfter = "restart/api@a";
    RunContext run = RunContext.builder().listener(EventListener.NONE).build();

    assertThatThrownBy(() -> run.carryOut(restore))
        .isInstanceOf(StepFailedException.class)
        .hasMessageContaining("It is back.");
    assertThat(run.carryOut(changing("other"))).isTrue();
  }

  @Test
  void run_lookCannotTell_changesNothingMore() {
    Supplier<Optional<Refusal>> blind =
        () -> {
          throw Refusals.refused(Code.HOST_UNREACHABLE, "The survivor is gone.", "Resume.");
        };

    Report report =
        run(
            step(run -> Permissions.of(run).watchOldCluster("restore", blind)),
            changing("dns/z/a"));

    assertThatThrownBy(report::orThrow).hasMessageContaining("The survivor is gone.");
    assertThat(calls).isEmpty();
  }

  private Optional<Refusal> look() {
    calls.add("?");
    return Optional.of(BACK).filter(_ -> calls.contains(returnsAfter));
  }

  private static Report run(RecoveryStep<?>... steps) {
    Runbook.Builder book = Runbook.named("recovery").listener(EventListener.NONE);
    for (int i = 0; i < steps.length; i++) {
      book.step("step " + i, steps[i]);
    }
    return book.build().run();
  }

  private RecoveryStep<Boolean> changing(String... ids) {
    return step(_ -> {}, ids);
  }

  private RecoveryStep<Boolean> step(Consumer<RunContext> first, String... ids) {
    List<Change> changes =
        Stream.of(ids).map(id -> Change.of(id, "change", id, "old", "new")).toList();
    Plan.Builder plan = Plan.of("work", "thing");
    changes.forEach(plan::change);
    return new TestStep<>(
        "work",
        _ ->
            new Prepared<>(
                plan.build(),
                run -> {
                  first.accept(run);
                  changes.forEach(change -> run.change(change, () -> calls.add(change.id())));
                  return true;
                }));
  }
}
