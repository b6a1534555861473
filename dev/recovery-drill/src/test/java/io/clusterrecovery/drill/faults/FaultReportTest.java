package io.clusterrecovery.drill.faults;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FaultReportTest {
  private static final PrintStream SILENT =
      new PrintStream(OutputStream.nullOutputStream(), false, UTF_8);
  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource({
    "9, UNNAMED, true",
    "8, UNNAMED, false",
    "1, HARMLESS_REPORTED, true",
    "20, CALLED_HEALTHY, false",
    "20, LOSES_DATA, false",
    "20, NOT_JUDGED, false"
  })
  void meetsGoal_oneOtherVerdict_dependsOnItsWeight(int named, Verdict other, boolean met)
      throws IOException {
    FaultReport report = new FaultReport(folder, SILENT);
    for (int i = 0; i < named; i++) {
      report.add("fault", Verdict.NAMED, Duration.ZERO, "");
    }
    report.add("fault", other, Duration.ZERO, "");
    assertThat(report.meetsGoal(9)).isEqualTo(met);
  }

  @Test
  void meetsGoal_falseAlarm_isFalse() throws IOException {
    FaultReport report = new FaultReport(folder, SILENT);
    report.addHealthy(new Screen(1, ""));
    assertThat(report.meetsGoal(9)).isFalse();
  }

  @Test
  void add_result_isSavedAtOnceAndNotDrawnAgain() throws IOException {
    new FaultReport(folder, SILENT)
        .add("port-blocked:6443", Verdict.NAMED, Duration.ZERO, "the screen");
    assertThat(folder.resolve("001.txt")).content().contains("port-blocked:6443", "the screen");
    assertThat(FaultChoice.drawn(1, 1, List.of(folder)).order(SampleMaster.CATALOG))
        .hasSize(SampleMaster.CATALOG.size() - 1)
        .doesNotContain("port-blocked:6443");
    assertThatThrownBy(() -> new FaultReport(folder, SILENT))
        .hasMessageContaining("holds a report");
  }
}
