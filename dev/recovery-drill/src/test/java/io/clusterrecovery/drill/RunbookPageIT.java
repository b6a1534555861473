package io.clusterrecovery.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.testkit.internal.release.ManualCode;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The listing on the runbook's page, typed on the runbook's own versions. */
// Takes about 600 s: the scripts wait as long as their originals, and all masters boot twice.
@Tag("long")
@Tag("heavy")
class RunbookPageIT {
  private static final String ETCD_STOPPED = "test ! -e /etc/kubernetes/manifests/etcd-member.yaml";

  @Test
  void listing_withCtrlCInTheRestoreScript_survivesThePowerCut(@TempDir Path folder)
      throws Exception {
    List<String> listings = ManualCode.blocks("docs/platforms/openshift41.md");
    assertThat(listings).hasSize(1);

    try (PracticeSession session = new PracticeSession("openshift42", folder)) {
      for (String line : listings.get(0).lines().toList()) {
        if (line.contains("cluster.restorer()")) {
          assertThat(session.interrupt(line, "run etcd-snapshot-restore.sh", ETCD_STOPPED))
              .contains("StepFailedException", "INTERRUPTED")
              .doesNotContainIgnoringCase("resume");
          // The script goes on by itself, and then the cluster writes on top of the restored data.
          session.type("ControlPlane.on(cluster.kubernetes()).build().awaitReady()");
        }
        session.type(line);
      }

      session.finishHealthy();
      assertThat(session.screen())
          .contains("INTERRUPTED")
          .doesNotContain("about 20 s for each", "Remove https://etcd-");
    }
  }
}
