package io.clusterrecovery.site.internal.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.etcd.Advice;
import io.clusterrecovery.etcd.MemberHealth;
import io.clusterrecovery.etcd.Situation;
import io.clusterrecovery.etcd.internal.ranking.EtcdDiagnosis;
import io.clusterrecovery.etcd.internal.ranking.Findings;
import io.clusterrecovery.etcd.internal.ranking.Rank;
import io.clusterrecovery.site.Ranked;
import io.clusterrecovery.site.internal.cluster.Hint;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LoneMasterRulesTest {

  @ParameterizedTest
  @CsvSource({
    "NO_SOUND_DATA, CRASHING, true, recover replace m0 --own-host 10.0.0.11 --keep-cluster-of m1",
    "EMPTY_CLUSTER, SERVING, true, recover replace m0 --own-host 10.0.0.11 --keep-cluster-of m1",
    "NO_SOUND_DATA, STOPPED, false, recover diagnose --own-host 10.0.0.11",
    "HEALTHY, SERVING, true, recover diagnose --own-host 10.0.0.11"
  })
  void find_anotherHostListsTheLoneOne_leadsThereInPlaceOfARestore(
      Situation situation, MemberHealth.Etcd etcd, boolean quorum, String first) {
    Hint.Claim claim = new Hint.Claim("m0", 3, quorum);
    Hint hint =
        new Hint(
            "m1",
            "10.0.0.11",
            "It lists m0.",
            Hint.Doubt.OPEN,
            Optional.of(claim),
            Optional.empty(),
            Hint.Data.NONE);

    Findings known =
        Ranked.findings(
                situation,
                new MemberHealth(
                    "m0",
                    MemberHealth.Host.ANSWERS,
                    etcd,
                    MemberHealth.Data.SOUND,
                    OptionalLong.of(1),
                    List.of()))
            .and(Ranked.finding(Rank.REMEDY, Advice.Action.RESTORE_SNAPSHOT, "m0"));

    EtcdDiagnosis found =
        Ranked.diagnosis(
            known.and(List.of(LoneMasterRules.of(List.of(hint)).orElseThrow().find(known))));

    assertThat(found.situation()).isNotEqualTo(Situation.HEALTHY);
    assertThat(found.advice())
        .allMatch(advice -> advice.needs() == Advice.Need.CHOICE)
        .extracting(advice -> String.join(" ", advice.commands().get(0).words()))
        .containsExactly(first, "recover diagnose --foreign-host 10.0.0.11");
  }
}
