package io.clusterrecovery.testkit.memory.internal.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Follows the advice of the diagnosis on simulated clusters. Each must end healthy and at its full
 * size with all promises kept, or stop for something that only a person can give.
 */
// Takes about 200 s: with all rounds, it follows the advice for 880 clusters and 300 histories.
@Tag("rounds")
@Tag("simulation")
class AllStatesTest {
  private static final Duration TIME = Duration.ofHours(1);
  private static final boolean ALL = Boolean.getBoolean("allRounds");

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void advice_eachMemberInEachState_leadsOut(int size) {
    assertLeadsOut(size, ALL || size == 1 ? 1 : size == 2 ? 5 : 23);
  }

  @Test
  void advice_stoppedClusterOfItsOwnBesideHostsThatAreOff_doesNotStartIt() {
    World world =
        OutageHistory.calm(List.of(MemberState.OFF, MemberState.OFF, MemberState.FOREIGN), false);

    assertThat(world.violations()).isEmpty();
    assertThat(world.machine("c").runs).isFalse();
  }

  @Test
  void commands_inASampleOfStates_satisfyTheOracle() {
    EveryCommandIT.verbs().forEach(verb -> EveryCommandIT.assertSatisfiesTheOracle(verb, 10));
  }

  /** Takes every so-manyth case. Each cluster is two cases: without a snapshot, and with one. */
  static void assertLeadsOut(int size, int every) {
    List<List<MemberState>> clusters = MemberState.clusters(size);
    long cases = 2L * clusters.size() / every;
    Histories histories =
        new Histories(
            0, i -> OutageHistory.calm(clusters.get((int) (i * every / 2)), i * every % 2 == 1));

    assertThat(histories.run(cases, TIME)).isEmpty();
    assertThat(histories.done()).isEqualTo(cases).isPositive();
  }

  @Test
  void replace_resumedThroughAnotherMaster_freesTheLockOfTheFirst() {
    World world = OutageHistory.troubled(1_000_137);

    assertThat(String.join("\n", world.told()))
        .containsSubsequence(
            "first[] set-lock.sh on c", "first was killed", "again[] set-lock.sh on b")
        .doesNotContain("first[] set-lock.sh on b");
    assertThat(world.violations()).isEmpty();
  }

  @Test
  void add_answerToALockIsLost_stillFreesThatLock() {
    World world =
        OutageHistory.troubled(List.of(MemberState.NEVER_STARTED, MemberState.RUNNING), 23_965);

    assertThat(world.told())
        .anyMatch(line -> line.endsWith("set-lock.sh on b: done, the answer is lost"));
    assertThat(world.violations()).isEmpty();
  }

  @Test
  void remedies_killedAndWithLostCalls_keepWhatIsPromised() {
    long count = ALL ? 300 : 15;
    Histories histories = new Histories(0, OutageHistory::troubled);

    assertThat(histories.run(count, TIME)).isEmpty();
    assertThat(histories.done()).isEqualTo(count);
  }
}
