package io.clusterrecovery.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.testkit.internal.release.ManualCode;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The manual's walk-through is typed into the prompt of a practice, line by line. */
// Takes about 240 s: a control plane of three loses two masters, gets two new ones, and boots
// again.
@Tag("long")
@Tag("heavy")
class JShellPageIT {
  @Test
  void page_withSystemd_bringsTheControlPlaneBack(@TempDir Path folder) throws Exception {
    try (PracticeSession session = new PracticeSession("systemd", folder)) {
      for (String block : ManualCode.blocks("docs/jshell.md")) {
        if (!block.startsWith("// kubeadm")) {
          session.type(block);
        }
      }

      session.finishHealthy();
      assertThat(session.screen())
          .contains("  - point the record etcd-1.lab.test A", "book ==> Runbook")
          .doesNotContain("not checked");
    }
  }

  @Test
  void practice_leftWithoutARecovery_failsItsChecks(@TempDir Path folder) throws Exception {
    try (PracticeSession session = new PracticeSession("systemd", folder)) {
      assertThat(session.leave()).isEqualTo(Exit.CHECK_FAILED.status());
      assertThat(session.screen()).contains("FAIL members-3-started").doesNotContain("power-cut");
    }
  }
}
