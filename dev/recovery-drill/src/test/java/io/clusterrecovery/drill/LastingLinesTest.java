package io.clusterrecovery.drill;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LastingLinesTest {
  @ParameterizedTest
  @CsvSource({"false, done …", "true, booting|done …"})
  void screen_throughAPipe_hasPassingLinesOnlyWithDetails(boolean details, String lines) {
    ByteArrayOutputStream log = new ByteArrayOutputStream();
    DrillScreen screen =
        new DrillScreen(
            LastingLines.unlessTerminal(new PrintStream(log, true, UTF_8)), details, false);

    screen.mention("booting");
    screen.draw("3 s  waiting");
    screen.tell("done …");

    assertThat(log.toString(UTF_8)).isEqualTo(lines.replace('|', '\n') + "\n");
  }
}
