package io.clusterrecovery.backup;

import static io.clusterrecovery.backup.TestSite.CONTENTS;
import static io.clusterrecovery.backup.TestSite.KEY;
import static io.clusterrecovery.backup.TestSite.UID;
import static io.clusterrecovery.backup.TestSite.name;
import static io.clusterrecovery.backup.TestSite.signature;
import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.RETURNS_DEFAULTS;
import static org.mockito.Mockito.mock;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.backup.BackupVerdict.Level;
import io.clusterrecovery.etcd.EncryptedBy;
import io.clusterrecovery.etcd.KubernetesContents;
import io.clusterrecovery.site.ClusterDescription;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BackupVerifierTest extends SiteFixture {

  @Test
  void verify_backupOfFormat1_isWhole() {
    try (ClusterDescription cluster =
        ClusterDescription.read(TestSite.FORMAT_1.resolve("site.yaml"))) {
      BackupVerdict verdict =
          ClusterBackups.of(cluster)
              .verifier()
              .backup(TestSite.STORED)
              .key(KEY)
              .withoutScratchEtcd()
              .build()
              .verify()
              .orThrow();

      assertThat(verdict.proven()).isEqualTo(Level.WHOLE);
      assertThat(verdict.toString()).contains("VERIFIED, level WHOLE", "no etcd has served it");
    }
  }

  @Test
  void verify_withoutKey_provesTheNewestStoredAndExportsIt() throws IOException {
    site.add(25);
    Path newest = site.add(1);
    site.add(site.contents("ffffffff", 0, false, List.of()), site.signing);
    site.add(site.contents(UID + "-2", 0, false, List.of()), site.signing);

    BackupVerdict verdict = verify();

    assertThat(verdict.holds()).isTrue();
    assertThat(verdict.proven()).isEqualTo(Level.STORED);
    assertThat(verdict.backup().orElseThrow().name()).isEqualTo(name(newest));
    String labels = "{cluster_uid=\"" + UID + "\",wanted=\"stored\"} ";
    assertThat(verdict.toMetrics().lines())
        .contains(
            "# TYPE cluster_recovery_backup_verified gauge",
            "cluster_recovery_backup_verified" + labels + 1,
            "cluster_recovery_backup_taken_timestamp_seconds"
                + labels
                + site.clock.now().minusSeconds(3600).getEpochSecond());
    assertThat(site.backups().list())
        .extracting(Backup::state)
        .containsExactly("other cluster", "other cluster", "signed", "signed");
  }

  @Test
  void verify_newestIsChanged_failsAlthoughAnOlderOneIsGood() throws IOException {
    site.add(2);
    TestSite.flipBit(site.add(1), 5000);

    assertFails(verify(), Level.NONE, Code.BACKUP_DAMAGED);
    assertThat(verify().toString()).startsWith("FAILED");
    assertThat(verify().toMetrics()).containsPattern("backup_verified\\{.*} 0\n");
  }

  @Test
  void verify_tooOld_failsUntilTheAgeIsAllowed() throws IOException {
    site.add(27);

    assertFails(verify(), Level.NONE, Code.SNAPSHOT_TOO_OLD);
    assertThat(
            site.backups().verifier().maxAge(Duration.ofDays(2)).build().verify(site.run()).holds())
        .isTrue();
  }

  @Test
  void verify_staleOrFromTheFuture_isNotYoung() throws IOException {
    site.add(-5);
    assertFails(verify(), Level.NONE, Code.CLOCK_SKEW);
    site.add(site.contents(UID, 1, true, List.of()), site.signing);
    assertFails(verify(), Level.NONE, Code.BACKUP_STALE);
  }

  @Test
  void verify_noBackupOrNoStore_isAVerdict() throws IOException {
    assertFails(verify(), Level.NONE, Code.BACKUP_MISSING);
    Files.delete(site.store);
    assertFails(verify(), Level.NONE, Code.FILE_UNREADABLE);
  }

  @Test
  void verify_wrongKey_namesTheLevelThatHolds() throws Exception {
    site.add(1);

    assertFails(
        site.backups().verifier().key(TestSite.newAgeKey()).build().verify(site.run()),
        Level.STORED,
        Code.BACKUP_KEY_WRONG);
  }

  @Test
  void verify_encryptionConfigurationIsMissing_isNotWhole() throws IOException {
    site.addWith(
        CONTENTS.files().stream().filter(file -> !file.name().equals("enc.yaml")).toList());

    assertFails(
        site.backups().verifier().key(KEY).build().verify(site.run()),
        Level.STORED,
        Code.ENCRYPTION_KEY_MISSING);
  }

  @Test
  void verify_oldBackupLacksAKeyInSilence_namesAndExportsTheGap() throws IOException {
    String key = "/etc/kubernetes/pki/etcd/peer.key";
    site.addWith(
        CONTENTS.files().stream()
            .filter(file -> !(file.path().equals(key) && file.host().equals("master-1")))
            .toList());

    BackupVerdict verdict =
        site.backups().verifier().key(KEY).withoutScratchEtcd().build().verify(site.run());

    assertThat(verdict.gaps()).singleElement().asString().contains(key, "master-1");
    assertThat(verdict.toMetrics()).containsPattern("backup_gaps.* 1\n");
  }

  @Test
  void verify_snapshotOfAnotherClusterThanTheSignedOne_isNotWhole() throws IOException {
    site.add(site.contents("other", 1, false, CONTENTS.files()), site.signing);
    ClusterBackups backups =
        site.backups(
            "{store: store, signers: '%s', clusterUid: Other}".formatted(site.signing.signer()));

    assertFails(
        backups.verifier().key(KEY).build().verify(site.run()),
        Level.STORED,
        Code.SNAPSHOT_OF_OTHER_CLUSTER);
  }

  @ParameterizedTest
  @CsvSource({UID + ", identity, true", UID + ", aescbc, false", "billing, identity, false"})
  void otherContents_snapshotWithoutIdentity_isRefusedIfItShouldHaveOne(
      String pin, String provider, boolean refused) {
    KubernetesContents snapshot =
        new KubernetesContents(
            Optional.empty(), Optional.empty(), List.of(new EncryptedBy(provider, "", "", 1)));

    assertThat(
            new OriginProofRules(Optional.of(pin), List.of())
                .otherContents("b", snapshot)
                .isPresent())
        .isEqualTo(refused);
  }

  @Test
  void verify_hostOfTheScratchEtcdFails_isWholeAndNotServed() throws IOException {
    site.add(1);
    RemoteHost host =
        mock(
            RemoteHost.class,
            call -> {
              if (call.getMethod().getName().equals("run")) {
                throw new RefusedException(
                    new Refusal(Code.HOST_UNREACHABLE, "It is off.", "Switch it on."), null);
              }
              return RETURNS_DEFAULTS.answer(call);
            });

    assertFails(
        site.backups().verifier().key(KEY).servedOn(host).build().verify(site.run()),
        Level.WHOLE,
        Code.HOST_UNREACHABLE);
  }

  @Test
  void newest_plantedBackupIsNewer_namesTheSignedOne() throws IOException {
    Path signed = site.add(3);
    Files.delete(signature(site.add(1)));

    assertThat(new SiteBackupFinder().newest(site.backups().cluster()).orElseThrow().name())
        .isEqualTo(name(signed));
    assertThat(new SiteBackupFinder().newest(site.cluster("{}"))).isEmpty();
  }

  private BackupVerdict verify() throws IOException {
    return site.backups().verifier().build().verify(site.run());
  }

  private static void assertFails(BackupVerdict verdict, Level proven, Code code) {
    assertThat(verdict.problem().map(Refusal::code)).as(verdict.toString()).contains(code);
    assertThat(verdict.proven()).isEqualTo(proven);
  }
}
