package io.clusterrecovery.drill.outages;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

// Takes about 500 s: three outages of a control plane under systemd.
@Tag("long")
@Tag("heavy")
class SystemdOutagesIT {
  @Test
  void run_eachOutage_holds(@TempDir Path reports) {
    OutageGroup.SYSTEMD.assertAllHold(reports);
  }
}
