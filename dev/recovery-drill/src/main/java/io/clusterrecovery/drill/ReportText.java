package io.clusterrecovery.drill;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.deser.std.FromStringDeserializer;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import io.clusterrecovery.Change;
import io.clusterrecovery.Outcome;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.Report;
import io.clusterrecovery.StepFailedException;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads the JSON of a report of another process back. A report takes its decisions from its
 * timeline.
 */
final class ReportText {
  private static final ObjectMapper MAPPER =
      JsonMapper.builder()
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .addModule(new SimpleModule().addDeserializer(Instant.class, new Moments()))
          .build();

  private ReportText() {}

  /** {@return the report with its failure's code, finding and advice} */
  static Report readWithFailure(String json) {
    Report report = read(json);
    List<Refusal> reasons = parse(json, Failure.class).refusals();
    if (reasons == null) {
      return report;
    }
    Refusal reason = reasons.get(0);
    List<Change> changed =
        report.steps().stream().flatMap(step -> step.changes().stream()).toList();
    RecoveryException failure =
        report.outcome() == Outcome.REFUSED
            ? new RefusedException(reasons)
            : new StepFailedException(
                reason.code(),
                reason.found(),
                changed,
                "whether the failed step has changed more",
                reason.next(),
                null);
    return new Report(
        report.runbook(),
        report.run(),
        report.outcome(),
        report.steps(),
        report.waits(),
        report.forced(),
        report.timeline(),
        null,
        failure);
  }

  static Report read(String json) {
    return parse(json, Report.class);
  }

  private record Failure(@Nullable List<Refusal> refusals) {}

  private static <T> T parse(String json, Class<T> type) {
    try {
      return MAPPER.readValue(json, type);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("not a report", e);
    }
  }

  private static final class Moments extends FromStringDeserializer<Instant> {
    private static final long serialVersionUID = 1L;

    private Moments() {
      super(Instant.class);
    }

    @Override
    protected Instant _deserialize(String text, DeserializationContext context) {
      return Instant.parse(text);
    }
  }
}
