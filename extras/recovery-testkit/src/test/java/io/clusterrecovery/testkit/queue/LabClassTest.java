package io.clusterrecovery.testkit.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LabClassTest {
  private static final BuiltModule MODULE = new BuiltModule(Path.of("recovery-sample"));

  @Test
  void longestFirst_lastRunAndWhatClassesSay_lastRunCountsMore() {
    LabClass says60 = new LabClass(MODULE, "Says60IT", "// Takes about 60 s: it has to.\n");
    LabClass took90 = new LabClass(MODULE, "Took90IT", "// Takes about 20 s: it has to.\n");
    LabClass took1 = new LabClass(MODULE, "Took1IT", "");
    LabClass unknown = new LabClass(MODULE, "UnknownIT", "");
    Map<String, Double> last = Map.of("Took90IT", 90.0, "Took1IT", 1.0);

    assertThat(LabClass.longestFirst(List.of(took1, unknown, says60, took90), last))
        .containsExactly(took90, says60, unknown, took1);
  }

  @Test
  void read_whatWasWritten_isThere(@TempDir Path folder) throws IOException {
    Path file = folder.resolve("target/times");
    Times.write(file, List.of(new ClassTime("a.SlowIT", 90.04, Optional.empty())));

    assertThat(Times.read(file)).isEqualTo(Map.of("a.SlowIT", 90.0));
    assertThat(Times.read(folder.resolve("none"))).isEmpty();
  }
}
