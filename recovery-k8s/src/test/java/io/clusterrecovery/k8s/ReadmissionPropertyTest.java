package io.clusterrecovery.k8s;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.k8s.internal.csr.RequestFixture;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Generated requests for an existing Node, with and without {@code readmitNode}. The oracle knows
 * how each was made.
 */
// Takes about 40 s: all rounds are 300 generated clusters.
@Tag("rounds")
@Tag("rest")
class ReadmissionPropertyTest {
  private static final int WORLDS = Boolean.getBoolean("allRounds") ? 300 : 40;
  private static final List<BadRequest> BAD = BadRequest.all();

  @Test
  void approve_anyWorld_admitsAnExistingNodeOnlyByTheSetting() {
    assertThat(LongStream.range(0, WORLDS).filter(seed -> new Cluster().readmits(seed)).count())
        .isBetween(WORLDS / 10L, WORLDS * 9L / 10);
  }

  private static final class Cluster extends ReadmissionSetup {
    boolean readmits(long seed) {
      Random random = new Random(seed * 7919);
      boolean stale = random.nextInt(4) > 0;
      boolean listed = random.nextInt(5) > 0;
      int good = random.nextInt(3);
      node(NODE, IP, stale ? "Unknown" : "True");
      lease(NODE, stale ? WEEKS_AGO : ALWAYS_FRESH);
      silent("worker-0", "10.0.2.1");
      kubelet(NODE, IP);
      for (int i = 0; i < good; i++) {
        api.add(RequestFixture.client(NODE, Keys.p256()).named("good-" + i));
      }
      for (int i = random.nextInt(6); i > 0; i--) {
        api.add(BAD.get(random.nextInt(BAD.size())).request().named("bad-" + i));
      }
      CsrApprover.Builder usual =
          approver()
              .rivalWait(Duration.ZERO)
              .clientLimit(Duration.ofMillis(500))
              .servingLimit(Duration.ofMillis(500));
      if (random.nextBoolean()) {
        usual.allowNewest().approveRequest("good-0");
      }
      try {
        String without = outcome(usual);
        assertThat(api.writes()).as("seed %s without the setting: %s", seed, without).isEmpty();

        String with = outcome(readmitting(listed ? NODE : "worker-0"));
        boolean passes = stale && listed && good == 1;
        assertThat(api.approved())
            .as("seed %s: %s", seed, with)
            .isEqualTo(passes ? List.of("good-0", "serving-of-" + NODE) : List.of());
        return passes;
      } finally {
        api.close();
      }
    }
  }
}
