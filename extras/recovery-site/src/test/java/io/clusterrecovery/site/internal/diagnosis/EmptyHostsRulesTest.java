package io.clusterrecovery.site.internal.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.etcd.Advice;
import io.clusterrecovery.etcd.MemberHealth;
import io.clusterrecovery.etcd.Situation;
import io.clusterrecovery.etcd.internal.ranking.Findings;
import io.clusterrecovery.etcd.internal.ranking.Prescription;
import io.clusterrecovery.etcd.internal.ranking.Rank;
import io.clusterrecovery.etcd.internal.ranking.Ranking;
import io.clusterrecovery.site.Ranked;
import io.clusterrecovery.site.internal.shared.BackupFinder;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EmptyHostsRulesTest {
  @ParameterizedTest
  @CsvSource({
    "SILENT, SWITCH_ON, b, true",
    "NOT_ASKED, UNSEEN, b, false",
    "NO_LOGIN, FIRST_CURE, b, false",
    "NO_LOGIN, FIRST_CURE, a, true"
  })
  void find_noMasterGivesALogin_offersTheBackupOnlyIfTheyMayBeGone(
      MemberHealth.Host host, Rank rank, String lost, boolean offered) {
    MemberHealth member =
        new MemberHealth(
            "a",
            host,
            MemberHealth.Etcd.UNKNOWN,
            MemberHealth.Data.UNKNOWN,
            OptionalLong.empty(),
            List.of());
    BackupFinder.Found backup = new BackupFinder.Found("newest", Instant.EPOCH, 1, "", true);

    Findings found =
        Ranked.findings(Situation.UNKNOWN, member)
            .and(Ranked.finding(rank, Advice.Action.CURE, "a"))
            .and(
                new EmptyHostsRules(backup, Optional.empty(), List.of(), List.of(lost))
                    .find(List.of(member)));

    assertThat(new Ranking(found).ways().stream().anyMatch(Prescription::restores))
        .isEqualTo(offered);
  }
}
