package io.clusterrecovery.testkit.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.clusterrecovery.Loss;
import io.clusterrecovery.Plan;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A portal shows a plan without parsing its sentences. */
class PlanAsDataTest {
  private InMemoryCluster cluster;
  private Path snapshot;

  @BeforeEach
  void start(@TempDir Path folder) {
    cluster = InMemoryCluster.start(folder, "m0", "m1", "m2");
    cluster.write("/saved");
    snapshot = cluster.saveSnapshot();
  }

  @Test
  void losses_twoKeysWereWrittenSince_countsThemAlsoAfterJson() {
    cluster.write("/one");
    cluster.write("/two");

    Plan plan = planRestore();

    assertThat(Plan.fromJson(plan.toJson()).losses())
        .isEqualTo(plan.losses())
        .extracting(Loss::kind, Loss::effect, Loss::count, Loss::isExact)
        .containsExactly(tuple("keys", Loss.Effect.DISAPPEARS, 2L, true));
    assertThat(plan.toJson())
        .contains(
            "\"losses\":[{\"kind\":\"keys\",\"effect\":\"DISAPPEARS\",\"count\":2,\"exact\":true,");
    assertThat(plan.notesForReaders())
        .isNotEmpty()
        .noneMatch(note -> note.matches(".*(\t|OWN_DATA|LOST_ADDRESS|\\{).*"));
  }

  @Test
  void losses_nothingWasWrittenSince_hasNone() {
    assertThat(planRestore().losses()).isEmpty();
  }

  @Test
  void losses_survivorsDataIsDamaged_isUnknownAndNotEmpty() {
    cluster.damageDatabase("m0");

    assertThat(planRestore().losses())
        .extracting(Loss::effect, Loss::isExact)
        .containsExactly(tuple(Loss.Effect.UNKNOWN, false));
  }

  @Test
  void losses_planOfAnEarlierRelease_hasItsWords() {
    String stored =
        Plan.of("restore quorum", "m0")
            .fact("would be lost", "pods: 2 created")
            .build()
            .toJson()
            .replaceFirst("\"version\":\"\\d+\"", "\"version\":\"6\"");

    assertThat(Plan.fromJson(stored).losses())
        .extracting(Loss::text)
        .containsExactly("pods: 2 created");
  }

  private Plan planRestore() {
    cluster.lose("m1", "m2");
    Plan plan =
        cluster
            .restorer("m0")
            .fromSnapshot(snapshot)
            .acceptMemberListOfSnapshot()
            .lost("m1", "m2")
            .build()
            .plan();
    assertThat(plan.refusals()).isEmpty();
    return plan;
  }
}
