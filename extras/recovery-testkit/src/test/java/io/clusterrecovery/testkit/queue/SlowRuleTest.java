package io.clusterrecovery.testkit.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SlowRuleTest {
  private final ByteArrayOutputStream written = new ByteArrayOutputStream();
  private final PrintStream screen = new PrintStream(written, true, StandardCharsets.UTF_8);

  @Test
  void printUnexplained_slowClassGivesNoReason_isNamedWithWhatToDo() {
    SlowRule.printUnexplained(List.of(silent(60), explained(60, 60)), screen);

    assertThat(written.toString(StandardCharsets.UTF_8))
        .contains(
            "Too slow: SilentIT took 60 s, over 30", "@Tag(\"long\")", "// Takes about 60 s: (why");
  }

  @Test
  void printUnexplained_slowClassGivesReason_isSilent() {
    SlowRule.printUnexplained(List.of(silent(31), explained(300, 290)), screen);

    assertThat(written.size()).isZero();
  }

  @Test
  void unexplained_busyMachine_allowsAsMuchMoreAsOthersTook() {
    List<ClassTime> twiceAsLong = List.of(explained(80, 40), explained(120, 60), silent(80));

    assertThat(SlowRule.unexplained(twiceAsLong)).isEmpty();
  }

  @Test
  void unexplained_quickMachine_allowsNoLess() {
    List<ClassTime> halfAsLong = List.of(explained(20, 40), explained(30, 60), silent(40));

    assertThat(SlowRule.unexplained(halfAsLong)).isEmpty();
  }

  @Test
  void printSlowest_manyClasses_showsTenLongestFirst() {
    SlowRule.printSlowest(IntStream.range(0, 30).mapToObj(SlowRuleTest::silent).toList(), screen);

    assertThat(written.toString(StandardCharsets.UTF_8).lines().skip(2))
        .hasSize(10)
        .startsWith("    29 s  SilentIT")
        .endsWith("    20 s  SilentIT");
  }

  @Test
  void printSlowest_classThatSaysItsTime_showsThatBesides() {
    SlowRule.printSlowest(List.of(explained(80, 40)), screen);

    assertThat(written.toString(StandardCharsets.UTF_8)).contains("  80 s  SlowIT (says 40 s)");
  }

  private static ClassTime silent(int seconds) {
    return new ClassTime("x.SilentIT", seconds, Optional.empty());
  }

  private static ClassTime explained(int seconds, int said) {
    return new ClassTime("x.SlowIT", seconds, Optional.of(new Reason(said, "three masters")));
  }
}
