package io.clusterrecovery.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.RunHistory;
import java.nio.file.Path;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The screen that {@code bin/drill} leaves in a pipe, and so on a terminal of 80 columns. */
// Takes about 150 s: a diagnosis and a whole recovery.
@Tag("long")
@Tag("heavy")
class DefaultDrillIT {

  @Test
  void drill_throughAPipe_showsItsCommandsAndFits(@TempDir Path folder) {
    String screen = Drills.run(folder);

    assertThat(screen)
        .containsSubsequence(
            "$ recover diagnose", "$ recover run", "etcd has quorum.", "All 20 checks hold");
    // One line, because the end of a test run shows few lines of each failure.
    assertThat(rows(screen))
        .withFailMessage("%s rows: %s", rows(screen), screen.replaceAll("\\s*\n\\s*", " | "))
        .isLessThanOrEqualTo(120);
    assertThat(rows(screen.substring(screen.indexOf("Runbook '"), screen.indexOf("Type yes"))))
        .isLessThanOrEqualTo(50);
    assertThat(screen.lines().filter(line -> line.startsWith("WARNING"))).doesNotHaveDuplicates();
    String run = RunHistory.read(folder.resolve("journal")).run().orElseThrow().value();
    assertThat(
            Pattern.compile("\\d{8}-\\d{6}(-\\w+)?")
                .matcher(screen)
                .results()
                .map(MatchResult::group))
        .containsOnly(run);
  }

  /** Leaves out the lines about long waits, whose number depends on the machine's speed. */
  private static int rows(String text) {
    return text.replaceAll("(?m)^.* still waiting for: .*\\n(?: {12}.*\\n)*", "")
        .lines()
        .mapToInt(line -> Math.max(1, (line.length() + 79) / 80))
        .sum();
  }
}
