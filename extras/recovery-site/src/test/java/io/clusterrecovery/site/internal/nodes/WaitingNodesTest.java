package io.clusterrecovery.site.internal.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.etcd.Advice;
import io.clusterrecovery.etcd.Cause;
import io.clusterrecovery.etcd.EtcdDiagnosis;
import io.clusterrecovery.etcd.Situation;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WaitingNodesTest {
  @ParameterizedTest
  @CsvSource({
    "1, BLOCKING_WEBHOOK, RENEW",
    "9, BROKEN_LINK, RENEW",
    "1, DEAD_ENDPOINT, CURE",
    "1, UNFINISHED_RUN, CURE",
    "0, BLOCKING_WEBHOOK, CURE"
  })
  void addTo_anotherCause_comesFirstOnlyIfItIsMoreBasic(
      int waiting, Cause.Kind other, Advice.Action first) {
    Advice cure =
        new Advice(
            Advice.Action.CURE,
            "Mend it.",
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            Advice.Need.REPAIR);
    EtcdDiagnosis found =
        new EtcdDiagnosis(
            Situation.HEALTHY,
            "",
            List.of(),
            List.of(new Cause(other, "a", "It is so.", cure.text(), List.of())),
            List.of(cure),
            Optional.empty());

    List<Advice> advice =
        new WaitingNodes("a", Collections.nCopies(waiting, "worker")).addTo(found).advice();

    assertThat(advice.get(0).action()).isEqualTo(first);
    assertThat(advice).contains(cure);
  }
}
