package io.clusterrecovery;

import io.clusterrecovery.internal.screen.FailureLines;
import io.clusterrecovery.internal.screen.Presenter;
import io.clusterrecovery.internal.text.UnknownEffect;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells a step's failure as that of its whole run. A step knows only its own changes. */
final class RunFailure {
  private RunFailure() {}

  static RecoveryException of(Report run, RecoveryException failure) {
    List<Change> changed =
        Stream.concat(
                run.steps().stream().flatMap(step -> step.changes().stream()),
                failure.changed().stream())
            .distinct()
            .toList();
    if (failure instanceof RefusedException
        ? !run.hasChanges()
        : failure.changed().containsAll(changed)) {
      return failure;
    }
    List<String> lines =
        FailureLines.of(failure, run.steps(), Presenter.of(UnaryOperator.identity()));
    String message = Printable.line(nameStep(run) + String.join(" ", lines));
    return failure instanceof TimedOutException late
        ? new TimedOutException(message, late, changed)
        : new StepFailedException(message, failure, changed, UnknownEffect.of(failure));
  }

  /** The run's last check belongs to no step. */
  private static String nameStep(Report run) {
    return run.steps().stream()
        .filter(step -> step.outcome() == run.outcome())
        .map(step -> "Step '%s' has stopped. ".formatted(step.name()))
        .collect(Collectors.joining());
  }
}
