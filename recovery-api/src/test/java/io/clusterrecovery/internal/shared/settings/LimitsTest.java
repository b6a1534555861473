package io.clusterrecovery.internal.shared.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LimitsTest {
  @ParameterizedTest
  @ValueSource(strings = {"PT0S", "PT-1S"})
  void positive_zeroOrLess_isRefused(Duration limit) {
    assertThatThrownBy(() -> Limits.positive("limit", limit))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("limit must be more than zero, was " + limit);
  }

  @Test
  void smallestValues_areAccepted() {
    assertThat(Limits.positive("limit", Duration.ofNanos(1))).hasNanos(1);
    assertThat(Limits.notNegative("wait", Duration.ZERO)).isZero();
    assertThatThrownBy(() -> Limits.notNegative("wait", Duration.ofSeconds(-1)))
        .hasMessage("wait must not be negative, was PT-1S");
  }
}
