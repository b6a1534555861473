package io.clusterrecovery.testkit.queue;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReasonTest {
  @Test
  void in_lineAboveTheClass_hasSecondsAndReason() {
    String source =
        "/** Grows. */\n// Takes about 90 s: kubeadm makes three masters.\nclass GrowthIT {}\n";

    assertThat(Reason.in(source)).contains(new Reason(90, "kubeadm makes three masters."));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "class GrowthIT {}",
        "// Takes about 90 s:\nclass GrowthIT {}",
        "// Takes long: kubeadm makes three masters.\nclass GrowthIT {}",
        "class GrowthIT {\n  // Takes about 90 s: that is said of a method.\n}"
      })
  void in_noReasonOfTheClass_isNone(String source) {
    assertThat(Reason.in(source)).isEmpty();
  }
}
