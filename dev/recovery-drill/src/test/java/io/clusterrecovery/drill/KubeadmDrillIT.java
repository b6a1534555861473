package io.clusterrecovery.drill;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The manual's first remedy, on a cluster with kube-proxy, workers and an application. */
// Takes about 450 s: kubeadm sets seven hosts up, and the workers notice the API's return late.
@Tag("alone")
class KubeadmDrillIT {
  @Test
  void drill_fromOwnData_endsWholeAndTheApplicationNoticesNothing(@TempDir Path folder)
      throws IOException {
    String screen = Drills.run(folder, "--platform", "kubeadm", "--from", "own-data");

    assertThat(screen.replaceAll("\\s+", " "))
        .contains(" 0 of 2 containers restarted")
        .as("the revisions are raised, so no cache is stale")
        .doesNotContain("restart the pod of kube-proxy", "rewind")
        .containsPattern(" 0 of \\d{3,} requests failed");
    assertThat(
            DrillIT.checkIds(DrillObjects.parse(Files.readString(folder.resolve("report.json")))))
        .contains("masters-whole", "new-deployment", "power-cut-nodes");
  }
}
