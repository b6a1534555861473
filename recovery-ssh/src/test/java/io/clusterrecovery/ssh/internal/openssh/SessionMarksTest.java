package io.clusterrecovery.ssh.internal.openssh;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class SessionMarksTest {
  @Test
  void write_inPiecesOfAnySize_passesAllButTheMarks() throws IOException {
    byte[] all =
        "motd%%cluster-recovery-opened;ä 5%cluster%cluster-recovery-ended:255;late".getBytes(UTF_8);
    for (int size = 1; size <= all.length; size++) {
      ByteArrayOutputStream passed = new ByteArrayOutputStream();
      SessionMarks marks = new SessionMarks(passed);
      for (int at = 0; at < all.length; at += size) {
        marks.write(all, at, Math.min(size, all.length - at));
      }
      assertThat(passed.toString(UTF_8)).isEqualTo("motd%ä 5%clusterlate");
      assertThat(marks.endedWith(255)).isTrue();
    }
  }
}
