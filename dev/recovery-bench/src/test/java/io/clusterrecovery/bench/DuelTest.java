package io.clusterrecovery.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Test;

class DuelTest {
  private final List<String> told = new ArrayList<>();
  private final StringBuilder order = new StringBuilder();

  @Test
  void between_severalRounds_takesTheMedianOfTheRatiosInsideEach() throws Exception {
    // The ratios are 0.5, 1 and 0.2; that of the medians would be 4 / 6.
    Measurement share = duel(Goal.share(0.55), 3).between(side("o", 3, 5, 4), side("t", 6, 5, 20));
    assertThat(share).isEqualTo(new Measurement("figure", 4, 6.0, "s", 0.5, "≤ 0.55x", true, 3));
    assertThat(told).hasSize(3).first().asString().contains("ours 3.000 s, theirs 6.000 s");
  }

  @Test
  void between_evenAndOddRounds_changesWhoIsFirst() throws Exception {
    duel(Goal.share(1), 4).between(side("o", 1, 1, 1, 1), side("t", 1, 1, 1, 1));
    assertThat(order).hasToString("ottootto");
  }

  @Test
  void between_goalOnTheTime_isMissedAboveIt() throws Exception {
    Measurement share = duel(Goal.share(0.6), 2).between(side("o", 6, 8), side("t", 10, 10));
    assertThat(share).isEqualTo(new Measurement("figure", 7, 10.0, "s", 0.7, "≤ 0.60x", false, 2));
  }

  @Test
  void between_noGoal_holdsWithAnyRatio() throws Exception {
    Measurement shown = duel(Goal.none(), 1).between(side("o", 9), side("t", 3));
    assertThat(shown).isEqualTo(new Measurement("figure", 9, 3.0, "s", 3.0, "none", true, 1));
  }

  @Test
  void alone_goalOnOurs_comparesTheMedian() throws Exception {
    Measurement most = duel(Goal.most(2), 3).alone(side("o", 1, 9, 2));
    assertThat(most).isEqualTo(new Measurement("figure", 2, null, "s", null, "≤ 2.0", true, 3));
  }

  private Duel duel(Goal goal, int rounds) {
    return new Duel(new Figure("figure", "s", goal), rounds, told::add);
  }

  private Timed side(String name, double... values) {
    Iterator<Double> left = java.util.Arrays.stream(values).iterator();
    return () -> {
      order.append(name);
      return left.next();
    };
  }
}
