package io.clusterrecovery.temporal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RecoveryRequestTest {

  @Test
  void new_moreClustersThanAHistoryHolds_saysWhatToDo() {
    assertThat(new RecoveryRequest(names(1_000), 10, 0).clusters()).hasSize(1_000);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new RecoveryRequest(names(1_001), 10, 0))
        .withMessage("a set has at most 1,000 clusters, not 1,001: start several sets");
  }

  private static List<String> names(int number) {
    return IntStream.range(0, number).mapToObj(i -> "cluster-" + i).toList();
  }
}
