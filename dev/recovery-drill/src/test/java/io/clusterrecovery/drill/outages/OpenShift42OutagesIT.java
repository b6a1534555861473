package io.clusterrecovery.drill.outages;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

// Takes about 1800 s: six outages, whose scripts wait as long as their originals.
@Tag("long")
@Tag("heavy")
class OpenShift42OutagesIT {
  @Test
  void run_eachOutage_holds(@TempDir Path reports) {
    OutageGroup.OPENSHIFT_4_2.assertAllHold(reports);
  }
}
