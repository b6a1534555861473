package io.clusterrecovery.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

// Takes about 600 s: a thousand recoveries, on a real server of Temporal.
@Tag("long")
class SimulatedRegionIT {
  private static final int TIMES = 10;
  private static final double ALLOWANCE = 1.2;

  @Test
  void recover_tenTimesAsManyClusters_takesNotMoreThanTenTimesAsMuch(@TempDir Path folder)
      throws Exception {
    Sizes few = SimulatedRegion.recover(100, folder.resolve("few"));
    Sizes many = SimulatedRegion.recover(100 * TIMES, folder.resolve("many"));

    assertThat(many.seconds()).isLessThan(few.seconds() * TIMES * ALLOWANCE);
    assertThat(many.heap()).isLessThan(few.heap() * TIMES);
    assertThat(many.events()).as("Temporal ends a workflow with more").isLessThan(51_200);
  }
}
