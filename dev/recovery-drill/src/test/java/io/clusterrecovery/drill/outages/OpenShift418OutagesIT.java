package io.clusterrecovery.drill.outages;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

// Takes about 3000 s: eleven outages, most with a rollout by operators.
@Tag("long")
@Tag("heavy")
class OpenShift418OutagesIT {
  @Test
  void run_eachOutage_holds(@TempDir Path reports) {
    OutageGroup.OPENSHIFT_4_18.assertAllHold(reports);
  }
}
