package io.clusterrecovery.drill.outages;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.testkit.internal.release.Checkout;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

// Takes about 400 s: six hosts boot, and the command runs nine times.
@Tag("long")
@Tag("heavy")
class HardenedDrillIT {
  @Test
  @SuppressWarnings("SystemOut") // the screens explain a failure
  void run_behindEachObstacle_recoversAndLeavesNothing(@TempDir Path reports) {
    System.setProperty("launch.root", Checkout.file("").toString());
    assertThat(HardenedDrill.run(SystemdOutages.THREE_MASTERS, 100, reports, System.out)).isTrue();
  }
}
