package io.clusterrecovery.testkit.memory.internal.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** More simulated recoveries than {@link SimulatedRecoveryTest} has time for. */
// Takes about 1500 s: it makes 4,000 histories, and follows the advice for five members.
@Tag("long")
@Tag("simulation")
class ManyHistoriesIT {
  private static final long MANY = 3_000;

  /** Those of the usual test have lower seeds. */
  private static final long FIRST = 1_000_000;

  @Test
  void histories_threeThousand_keepWhatIsPromised() {
    Histories histories = new Histories(FIRST, Set.of());

    assertThat(histories.run(MANY, Duration.ofHours(2))).isEmpty();
    assertThat(histories.done()).isEqualTo(MANY);
  }

  @Test
  void advice_fiveMembersInEachState_leadsOut() {
    AllStatesTest.assertLeadsOut(5, 1);
  }

  @Test
  void remedies_aThousandMore_keepWhatIsPromised() {
    assertThat(new Histories(FIRST, OutageHistory::troubled).run(1_000, Duration.ofHours(2)))
        .isEmpty();
  }
}
