package io.clusterrecovery.drill.outages;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

// Takes about 5000 s: 28 outages, in labs that kubeadm founds.
@Tag("long")
@Tag("heavy")
class KubeadmOutagesIT {
  @Test
  void run_eachOutage_holds(@TempDir Path reports) {
    OutageGroup.KUBEADM.assertAllHold(reports);
  }
}
