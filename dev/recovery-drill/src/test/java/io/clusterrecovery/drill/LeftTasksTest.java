package io.clusterrecovery.drill;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LeftTasksTest {
  @ParameterizedTest
  @CsvSource({
    "Wipe a., true",
    "Wipe a.;Correct DNS., false",
    "Wipe a.;Wipe b., false",
    "Correct DNS., false"
  })
  void check_printedTasks_holdsOnlyForExactlyThoseLeft(String printed, boolean ok) {
    assertThat(LeftTasks.check(List.of("Wipe"), List.of(printed.split(";", -1))).ok())
        .isEqualTo(ok);
  }

  @Test
  void check_taskIsMissing_fails() {
    assertThat(LeftTasks.check(List.of("Wipe"), List.of()).ok()).isFalse();
  }
}
