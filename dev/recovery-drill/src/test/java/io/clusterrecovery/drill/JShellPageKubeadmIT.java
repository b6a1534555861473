package io.clusterrecovery.drill;

import io.clusterrecovery.testkit.internal.release.ManualCode;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The manual's walk-through with its lines for kubeadm. */
// Takes about 500 s: kubeadm joins four masters, and three boot again.
@Tag("long")
@Tag("heavy")
class JShellPageKubeadmIT {
  @Test
  void page_withKubeadm_bringsTheControlPlaneBack(@TempDir Path folder) throws Exception {
    try (PracticeSession session = new PracticeSession("kubeadm", folder)) {
      for (String block : ManualCode.blocks("docs/jshell.md")) {
        if (!block.startsWith("// systemd")) {
          session.type(block);
        }
      }

      session.finishHealthy();
    }
  }
}
