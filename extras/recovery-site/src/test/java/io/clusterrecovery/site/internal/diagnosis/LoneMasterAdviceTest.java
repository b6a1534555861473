package io.clusterrecovery.site.internal.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.etcd.Advice;
import io.clusterrecovery.etcd.EtcdDiagnosis;
import io.clusterrecovery.etcd.MemberHealth;
import io.clusterrecovery.etcd.Situation;
import io.clusterrecovery.site.internal.cluster.Hint;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LoneMasterAdviceTest {

  @ParameterizedTest
  @CsvSource({
    "NO_SOUND_DATA, CRASHING, true, recover replace m0 --own-host 10.0.0.11 --keep-cluster-of m1",
    "EMPTY_CLUSTER, SERVING, true, recover replace m0 --own-host 10.0.0.11 --keep-cluster-of m1",
    "NO_SOUND_DATA, STOPPED, false, recover diagnose --own-host 10.0.0.11",
    "HEALTHY, SERVING, true, recover diagnose --own-host 10.0.0.11"
  })
  void addTo_anotherHostListsTheLoneOne_leadsThereInPlaceOfARestore(
      Situation situation, MemberHealth.Etcd etcd, boolean quorum, String first) {
    Hint.Claim claim = new Hint.Claim("m0", 3, quorum);
    Hint hint = new Hint("m1", "10.0.0.11", "It lists m0.", Hint.Doubt.OPEN, Optional.of(claim));

    EtcdDiagnosis found =
        LoneMasterAdvice.of(List.of(hint)).orElseThrow().addTo(diagnosis(situation, etcd));

    assertThat(found.situation()).isNotEqualTo(Situation.HEALTHY);
    assertThat(found.advice())
        .allMatch(advice -> advice.needs() == Advice.Need.CHOICE)
        .extracting(advice -> String.join(" ", advice.commands().get(0).words()))
        .containsExactly(first, "recover diagnose --foreign-host 10.0.0.11");
  }

  private static EtcdDiagnosis diagnosis(Situation situation, MemberHealth.Etcd etcd) {
    Advice restore =
        new Advice(
            Advice.Action.RESTORE_SNAPSHOT,
            "Restore.",
            List.of("m0"),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            Advice.Need.SNAPSHOT);
    return new EtcdDiagnosis(
        situation,
        "It is so.",
        List.of(
            new MemberHealth(
                "m0",
                MemberHealth.Host.ANSWERS,
                etcd,
                MemberHealth.Data.SOUND,
                OptionalLong.of(1),
                List.of())),
        List.of(),
        List.of(restore),
        Optional.empty());
  }
}
