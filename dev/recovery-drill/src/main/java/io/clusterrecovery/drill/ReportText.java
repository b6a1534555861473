package io.clusterrecovery.drill;

import io.clusterrecovery.Change;
import io.clusterrecovery.Decision;
import io.clusterrecovery.Moment;
import io.clusterrecovery.Outcome;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.Report;
import io.clusterrecovery.StepFailedException;
import io.clusterrecovery.TimeShare;
import io.clusterrecovery.internal.shared.files.Json;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads the JSON of a report of another process back. */
final class ReportText {
  private ReportText() {}

  /** {@return the report with its failure's code, finding and advice} */
  static Report readWithFailure(String json) {
    Told told = Json.read(json, Told.class);
    List<Refusal> reasons = told.refusals();
    if (reasons == null) {
      return told.toReport(null);
    }
    Refusal reason = reasons.get(0);
    List<Change> changed = told.steps().stream().flatMap(step -> step.changes().stream()).toList();
    return told.toReport(
        told.outcome() == Outcome.REFUSED
            ? new RefusedException(reasons)
            : new StepFailedException(
                reason.code(),
                reason.found(),
                changed,
                "whether the failed step has changed more",
                reason.next(),
                null));
  }

  static Report read(String json) {
    return Json.read(json, Told.class).toReport(null);
  }

  /** The jars of an early release, which a drill can begin with, write fewer fields. */
  private record Told(
      String runbook,
      String run,
      Outcome outcome,
      List<Report.Step> steps,
      List<Report.Waited> waits,
      List<String> forced,
      List<Moment> timeline,
      @Nullable List<Decision> decisions,
      @Nullable List<TimeShare> timeShares,
      @Nullable String standing,
      @Nullable List<String> remaining,
      @Nullable List<Refusal> refusals) {
    Report toReport(@Nullable RecoveryException failure) {
      return new Report(
          runbook,
          run,
          outcome,
          steps,
          waits,
          forced,
          timeline,
          Objects.requireNonNullElse(decisions, List.of()),
          Objects.requireNonNullElse(timeShares, List.of()),
          List.of(),
          Optional.ofNullable(standing),
          Objects.requireNonNullElse(remaining, List.of()),
          Map.of(),
          null,
          failure);
    }
  }
}
