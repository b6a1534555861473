package io.clusterrecovery.testkit.memory.internal.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Simulated recoveries: the SDK recovers clusters of a model, while hosts, network and people do
 * what they do. A seed that fails is shown, and fails again in the same way with {@code
 * -Dhistory=SEED}.
 */
// Takes about 200 s: with all rounds, it makes 1,500 histories.
@Tag("rounds")
@Tag("simulation")
class SimulatedRecoveryTest {
  /** Only ends a run that hangs: a slow machine makes the same histories as a fast one. */
  private static final Duration TIME = Duration.ofMinutes(20);

  private static final int ENOUGH_TO_FIND = 1_000;
  private static final boolean ALL = Boolean.getBoolean("allRounds");
  private static final int HISTORIES = ALL ? 1_500 : 250;

  @Test
  void histories_ofFixedSeeds_keepWhatIsPromised() {
    Optional<Long> seed = Optional.ofNullable(Long.getLong("history"));
    long count = seed.isPresent() ? 1 : HISTORIES;
    Histories histories = new Histories(seed.orElse(0L), Set.of());

    assertThat(histories.run(count, TIME)).isEmpty();
    assertThat(histories.done()).isEqualTo(count);
  }

  static List<Rule> rules() {
    return ALL ? List.of(Rule.values()) : List.of(Rule.GATE);
  }

  @ParameterizedTest
  @MethodSource("rules")
  void histories_withoutARule_fail(Rule rule) {
    assertThat(new Histories(0, Set.of(rule)).run(ENOUGH_TO_FIND, TIME)).isPresent();
  }

  @Test
  void history_ofTheSameSeed_isTheSame() {
    for (long seed = 0; seed < (ALL ? 10 : 3); seed++) {
      assertThat(Histories.one(seed, Set.of()).told())
          .isEqualTo(Histories.one(seed, Set.of()).told());
    }
  }
}
