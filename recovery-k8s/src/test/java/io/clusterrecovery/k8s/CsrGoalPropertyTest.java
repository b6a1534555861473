package io.clusterrecovery.k8s;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.clusterrecovery.Code;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.k8s.internal.api.JsonDocument;
import io.clusterrecovery.testkit.FakeClock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Generated kubelets: they restart, gain addresses and ask late, while strangers and other
 * approvers take part. The oracle is the kubelet's own knowledge of the request that it waits for.
 */
// Takes about 80 s: all rounds are 300 generated clusters.
@Tag("rounds")
@Tag("rest")
class CsrGoalPropertyTest {
  private static final int WORLDS = Boolean.getBoolean("allRounds") ? 300 : 40;

  @Test
  void approve_anyWorld_succeedsOnlyIfTheAwaitedRequestIsIssued() {
    long successes =
        LongStream.range(0, WORLDS).filter(seed -> new Cluster(seed).succeeds()).count();

    assertThat(successes).isBetween(WORLDS / 5L, WORLDS * 9L / 10);
  }

  private static final class Cluster extends ApproverSetup {
    private final long seed;
    private final Random random;
    private final List<String> forbidden = new ArrayList<>();
    private String awaited = "";
    private int asked;
    private int toCome;

    Cluster(long seed) {
      this.seed = seed;
      this.random = new Random(seed * 7919);
    }

    boolean succeeds() {
      api.afterApproval = csr -> api.issue(JsonDocument.text(csr, "metadata", "name"));
      if (random.nextBoolean()) {
        api.objects.put("/api/v1/nodes/" + NODE, new JsonObject());
      }
      IntStream.range(0, 1 + random.nextInt(3)).forEach(i -> ask());
      toCome = random.nextInt(3);
      api.beforeEachList = now -> askAgain();
      try {
        CsrReport report = run().carryOut(approver().servingLimit(Duration.ofSeconds(10)).build());
        assertThat(
                requireNonNull(api.requests.get(awaited))
                    .getAsJsonObject("status")
                    .has("certificate"))
            .as("seed %s: %s is issued", seed, awaited)
            .isTrue();
        assertThat(report.ofNode(NODE)).as("seed %s", seed).hasSameSizeAs(api.requests.keySet());
        return true;
      } catch (RecoveryException e) {
        assertThat(e.code()).as("seed %s", seed).isIn(Code.CSR_HELD, Code.VERIFICATION_FAILED);
        return false;
      } finally {
        assertThat(api.writes())
            .as("seed %s", seed)
            .noneMatch(
                write -> forbidden.stream().anyMatch(name -> write.contains("/" + name + "/")));
        api.close();
      }
    }

    private void askAgain() {
      if (toCome > 0 && random.nextInt(3) == 0) {
        toCome--;
        ask();
      }
    }

    private void ask() {
      Instant now = FakeClock.START.plusSeconds(asked);
      awaited = "own-" + asked++;
      if (random.nextInt(3) == 0) {
        api.add(CsrGoalTest.serving(awaited, IP, "203.0.113.7").created(now));
        forbidden.add(awaited);
      } else {
        api.add(CsrGoalTest.serving(awaited, IP).created(now));
      }
      if (random.nextInt(4) == 0) {
        api.approveByCluster(awaited);
      }
      if (random.nextInt(4) == 0) {
        String forged = "forged-" + asked;
        api.add(
            CsrGoalTest.serving(forged, IP)
                .by("mallory", List.of("system:nodes"))
                .created(now.plusSeconds(9)));
        forbidden.add(forged);
      }
    }
  }
}
