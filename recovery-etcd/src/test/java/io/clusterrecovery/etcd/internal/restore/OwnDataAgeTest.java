package io.clusterrecovery.etcd.internal.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Fact;
import io.clusterrecovery.Hazard;
import io.clusterrecovery.Plan;
import io.clusterrecovery.internal.shared.plan.HazardEntry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OwnDataAgeTest {
  private static final Instant NOON = Instant.parse("2026-05-01T12:00:00Z");

  /** No revisions: they cannot be compared. No time: it cannot be read. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      nullValues = "unknown",
      textBlock =
          """
          9       | PT3H12M8S | true    | 3 hours 12 minutes of changes
          9       | PT1M      | true    | 1 minute of changes
          9       | PT59S     | true    | less than a minute of changes
          9       | PT-5S     | true    | less than a minute of changes
          9       | PT25H59M  | true    | 1 day 1 hour of changes
          9       | PT48H     | true    | 2 days of changes
          9       | unknown   | true    | ''
          0       | PT5S      | false   | nothing: the survivor's own data is not newer
          -9      | unknown   | false   | nothing: the survivor's own data is not newer
          unknown | PT2H      | true    | 2 hours of changes
          unknown | PT-2H     | false   | nothing: the survivor's own data is not newer
          unknown | PT0S      | unknown | ''
          unknown | unknown   | unknown | ''
          """)
  void of_revisionsAndTimes_tellsWhetherTheSurvivorIsNewer(
      Long ahead, Duration time, Boolean newer, String lost) {
    OwnDataAge age =
        OwnDataAge.of(
            Optional.ofNullable(ahead),
            Optional.of(NOON),
            Optional.ofNullable(time).map(NOON::plus));
    Plan.Builder plan = Plan.of("restore", "m0");
    age.tell(() -> false, OwnDataAgeTest::hazard, plan);

    assertThat(age.newer()).isEqualTo(Optional.ofNullable(newer));
    assertThat(plan.build().facts().stream().map(Fact::value)).containsExactly(split(lost));
  }

  @Test
  void tell_dataThatCanBeKept_recommendsItIfItIsNewer() {
    assertThat(warnings(1L, true))
        .containsExactly(
            "The survivor's own data is newer than the snapshot. To keep it, call fromOwnData() instead of fromSnapshot(…).");
    assertThat(warnings(1L, false)).isEmpty();
    assertThat(warnings(0L, true)).isEmpty();
    assertThat(warnings(null, true)).isEmpty();
  }

  private static List<String> warnings(@Nullable Long ahead, boolean keepable) {
    Plan.Builder plan = Plan.of("restore", "m0");
    OwnDataAge.of(Optional.ofNullable(ahead), Optional.of(NOON), Optional.empty())
        .tell(() -> keepable, OwnDataAgeTest::hazard, plan);
    return plan.build().warnings();
  }

  private static HazardEntry hazard(String danger) {
    return new HazardEntry(Hazard.Kind.AVOIDABLE_LOSS, "m0", danger, "a setter", false);
  }

  private static String[] split(String lost) {
    return lost.isEmpty() ? new String[0] : new String[] {lost};
  }
}
