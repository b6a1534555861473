package io.clusterrecovery.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.temporal.RecoveryRequest;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code bin/drill --clusters 1000 --simulated} measures the largest set itself, and its time. */
// Takes about 200 s: 250 recoveries, on a real server of Temporal.
@Tag("long")
class SimulatedRegionIT {
  private static final int FEW = 50;
  private static final int MANY = 200;

  @Test
  void recover_moreClusters_growsSlowlyEnoughForTheLargestSet(@TempDir Path folder)
      throws Exception {
    Sizes few = SimulatedRegion.recover(FEW, folder.resolve("few"));
    Sizes many = SimulatedRegion.recover(MANY, folder.resolve("many"));

    assertThat(many.heap()).isLessThan(few.heap() * MANY / FEW);
    assertThat(many.events() * RecoveryRequest.MOST_CLUSTERS / MANY)
        .as("Temporal ends a workflow with more")
        .isLessThan(51_200);
  }
}
