package io.clusterrecovery.drill;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.deser.std.FromStringDeserializer;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import io.clusterrecovery.Change;
import io.clusterrecovery.Code;
import io.clusterrecovery.Outcome;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.Report;
import io.clusterrecovery.StepFailedException;
import io.clusterrecovery.internal.shared.StoredTexts;
import java.time.Instant;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the JSON of a report of another process back. The failure is not part of the JSON; the
 * decisions are, but a report takes them from its timeline.
 */
final class ReportText {
  private static final ObjectMapper MAPPER =
      JsonMapper.builder()
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .addModule(new SimpleModule().addDeserializer(Instant.class, new Moments()))
          .build();

  private static final Pattern FAILURE =
      Pattern.compile(
          "(?sm)^ *([A-Z_]{4,}): (.*?)(?:\\s+Changed so far: .*?)?\\s+Next: (.*?)(?=^ *[A-Z_]{4,}: |\\z)");

  private ReportText() {}

  /** {@return the report with its failure's code, finding and advice, which only its text has} */
  static Report read(String json, String text) {
    Report report = read(json);
    Matcher told = FAILURE.matcher(StoredTexts.withoutTasks(text));
    if (report.outcome() == Outcome.DONE || !told.find()) {
      return report;
    }
    Refusal reason =
        new Refusal(
            Code.valueOf(told.group(1)),
            told.group(2).replaceAll("\\s+", " "),
            told.group(3).strip().replaceAll("\\s+", " "));
    List<Change> changed =
        report.steps().stream().flatMap(step -> step.changes().stream()).toList();
    RecoveryException failure =
        report.outcome() == Outcome.REFUSED
            ? new RefusedException(List.of(reason))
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
    try {
      return MAPPER.readValue(json, Report.class);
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
