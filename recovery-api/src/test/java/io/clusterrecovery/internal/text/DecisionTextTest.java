package io.clusterrecovery.internal.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Decision;
import io.clusterrecovery.internal.stored.DecisionText;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Journals hold this text, so each of these stays as it is. */
class DecisionTextTest {
  private static final Instant AT = Instant.parse("2026-11-23T00:00:00Z");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "STARTED   | started the run",
        "RESUMED   | resumed the run",
        "ACCEPTED  | accepted the run",
        "CONFIRMED | confirmed the run",
        "VOUCHED   | vouched that the run",
        "FORCED    | forced the run",
        "RELEASED  | released the run",
        "OTHER     | the run"
      })
  void of_eachKind_beginsWithItsVerb(Decision.Kind kind, String words) {
    Decision decision = new Decision(AT, kind, "the run", "alice on laptop");
    assertThat(DecisionText.of(decision)).isEqualTo(words + ", by alice on laptop");
  }

  @ParameterizedTest
  @EnumSource(Decision.Kind.class)
  void read_whatOfGave_isTheSame(Decision.Kind kind) {
    Decision decision = new Decision(AT, kind, "a, by b,\nby c", "Alice (SRE) (root on laptop)");
    assertThat(DecisionText.read(AT, DecisionText.of(decision))).isEqualTo(decision);
  }

  @Test
  void read_verbOfALaterVersion_isKeptAsItWas() {
    assertThat(DecisionText.read(AT, "paused the run, by alice on laptop"))
        .isEqualTo(new Decision(AT, Decision.Kind.OTHER, "paused the run", "alice on laptop"));
  }

  @Test
  void of_personWithASeparatorInTheName_cannotChangeWhatWasDecided() {
    Decision decision = new Decision(AT, Decision.Kind.FORCED, "a", "Eve, by Alice (eve on x)");
    assertThat(DecisionText.read(AT, DecisionText.of(decision)))
        .isEqualTo(new Decision(AT, Decision.Kind.FORCED, "a", "Eve by Alice (eve on x)"));
  }
}
