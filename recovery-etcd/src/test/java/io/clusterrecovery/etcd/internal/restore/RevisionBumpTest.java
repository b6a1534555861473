package io.clusterrecovery.etcd.internal.restore;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Test;

class RevisionBumpTest {
  private static final long BILLION = 1_000_000_000L;

  /** Also for a snapshot that is restored a second time, when its first restore was raised. */
  @Test
  void bump_ofAnythingSeen_endsAboveAllOfIt() {
    Random random = new Random(1);
    for (int i = 0; i < 10_000; i++) {
      long snapshot = random.nextLong(1, 10 * BILLION);
      long highest = Math.max(snapshot, random.nextLong(1, 10 * BILLION));

      assertThat(snapshot + new RevisionBump(snapshot, highest).bump())
          .isEqualTo(highest + BILLION);
    }
  }
}
