package io.clusterrecovery.chaos;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.drill.Exit;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

// Takes about 300 s: two whole recoveries, whose workers die and are missed after 30 s.
@Tag("long")
class ManyDrillIT {
  private static final String[] OPTIONS = {
    "--clusters", "1", "--labs", "1", "--kills", "20", "--seed", "1"
  };

  @Test
  void run_partsAreKilled_eachClusterIsRecoveredAndNothingChangesTwice(@TempDir Path folder) {
    ByteArrayOutputStream screen = new ByteArrayOutputStream();

    Exit exit =
        ManyDrill.run(
            Stream.concat(Stream.of("--report", folder.toString()), Stream.of(OPTIONS)).toList(),
            new PrintStream(screen, true, UTF_8));

    assertThat(exit).as(screen.toString(UTF_8)).isEqualTo(Exit.HELD);
    assertThat(screen.toString(UTF_8))
        .contains("20 kills", "lab-1        recovered", "cluster-1    recovered");
  }
}
