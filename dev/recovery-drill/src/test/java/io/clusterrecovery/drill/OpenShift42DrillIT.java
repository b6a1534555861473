package io.clusterrecovery.drill;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The runbook on its own versions, and in its own order. */
// Takes about 600 s: the scripts wait as long as their originals, and all masters boot twice.
@Tag("heavy")
class OpenShift42DrillIT {
  @Test
  void drill_restoreFirstAndMastersLater_survivesThePowerCut(@TempDir Path folder) {
    System.setProperty(DrillLab.LONG_NAME, "true");

    String screen = Drills.run(folder, "--platform", "openshift42", "--details");

    assertThat(screen)
        .containsSubsequence(
            "$ recover diagnose",
            "$ recover run",
            "$ recover add",
            DrillLab.lengthen("master-4"),
            "$ recover check",
            "ok   power-cut-nodes");
  }
}
