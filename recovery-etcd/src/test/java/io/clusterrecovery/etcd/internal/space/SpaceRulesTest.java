package io.clusterrecovery.etcd.internal.space;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.etcd.internal.serving.DatabaseQuota;
import java.util.Collections;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SpaceRulesTest {
  @ParameterizedTest
  @CsvSource({
    "1, 0, true, false",
    "2, 0, true, false",
    "3, 0, false, false",
    "2, 1, true, true",
    "4, 0, false, false",
    "3, 1, true, true",
    "4, 1, false, false",
    "3, 2, true, true"
  })
  void pause_thatTakesQuorumAway_isRefusedWhileAVoterIsDown(
      int serving, int absent, boolean pauses, boolean refused) {
    SpaceRules rules =
        new SpaceRules(Collections.nCopies(serving, "up"), Collections.nCopies(absent, "down"));

    assertThat(rules.pauses()).isEqualTo(pauses);
    assertThat(rules.findQuorumRisk().isPresent()).isEqualTo(refused);
  }

  @ParameterizedTest
  @CsvSource({"2147483647, false", "2147483648, true"})
  void presentKeys_thatFillTheQuota_areRefused(long bytes, boolean refused) {
    assertThat(SpaceRules.findExcess("m0", DatabaseQuota.OF_ETCD, bytes).isPresent())
        .isEqualTo(refused);
  }
}
