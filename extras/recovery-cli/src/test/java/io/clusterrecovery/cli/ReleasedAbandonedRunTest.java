package io.clusterrecovery.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.testkit.internal.release.Checkout;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Folders of runs that release 5c7044ad marked as abandoned. They are never made anew. */
class ReleasedAbandonedRunTest {
  private static final Path RUNS =
      Checkout.module("cli").resolve("src/test/resources/io/clusterrecovery/cli/5c7044ad");

  @ParameterizedTest
  @CsvSource({"abandoned, false, 1", "taken-back, true, 0"})
  void report_markedRun_isAbandonedAndOffersNoResume(String name, boolean takenBack, int tasks)
      throws IOException {
    StoredRun run = StoredRun.find(RUNS, name);
    StoredRunReport report = new StoredRunReport(run);

    assertThat(run.isTakenBack()).isEqualTo(takenBack);
    assertThat(report.headline()).isEqualTo("abandoned");
    assertThat(report.remaining()).hasSize(tasks);
    assertThat(report.waysOn()).isEmpty();
  }
}
