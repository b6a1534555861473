package io.clusterrecovery.site.internal.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.etcd.EtcdDiagnosis;
import io.clusterrecovery.etcd.MemberHealth;
import io.clusterrecovery.etcd.Situation;
import io.clusterrecovery.site.BackupFinder;
import io.clusterrecovery.site.internal.scope.NewestBackup;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EmptyHostsAdviceTest {
  @ParameterizedTest
  @CsvSource({"SILENT, 1", "NOT_ASKED, 0"})
  void advised_noMasterAnswers_offersTheBackupOnlyIfAllWereAsked(
      MemberHealth.Host host, int offers) {
    MemberHealth member =
        new MemberHealth(
            "a",
            host,
            MemberHealth.Etcd.UNKNOWN,
            MemberHealth.Data.UNKNOWN,
            OptionalLong.empty(),
            List.of());
    EtcdDiagnosis found =
        new EtcdDiagnosis(
            Situation.UNKNOWN, "", List.of(member), List.of(), List.of(), Optional.empty());
    BackupFinder.Found backup = new BackupFinder.Found("newest", Instant.EPOCH, 1, "", true);

    assertThat(NewestBackup.advised(found, Optional.of(backup), List.of()).advice())
        .hasSize(offers);
  }
}
