package io.clusterrecovery;

import io.clusterrecovery.internal.shared.files.Json;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Makes a report from a release's JSON, to write it again. The SDK itself never reads that JSON.
 */
public final class StoredReports {
  private StoredReports() {}

  /** Of its failure, the JSON of a report has only the reasons, and none before cf75667a. */
  private record Told(
      String runbook,
      String run,
      Outcome outcome,
      @Nullable List<Decision> decisions,
      List<Report.Step> steps,
      List<Report.Waited> waits,
      List<String> forced,
      @Nullable List<TimeShare> timeShares,
      List<Moment> timeline,
      @Nullable List<String> remaining,
      @Nullable List<Refusal> refusals) {}

  public static Report read(String json) {
    Told read = Json.read(json, Told.class);
    List<Refusal> reasons = read.refusals();
    return new Report(
        read.runbook(),
        read.run(),
        read.outcome(),
        read.steps(),
        read.waits(),
        read.forced(),
        read.timeline(),
        Objects.requireNonNullElse(read.decisions(), List.of()),
        Objects.requireNonNullElse(read.timeShares(), List.of()),
        List.of(),
        Optional.empty(),
        Objects.requireNonNullElse(read.remaining(), List.of()),
        Map.of(),
        null,
        reasons == null || reasons.isEmpty() ? null : new RefusedException(reasons));
  }
}
