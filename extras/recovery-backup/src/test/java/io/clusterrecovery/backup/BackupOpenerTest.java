package io.clusterrecovery.backup;

import static io.clusterrecovery.backup.TestSite.CONTENTS;
import static io.clusterrecovery.backup.TestSite.KEY;
import static io.clusterrecovery.backup.TestSite.UID;
import static io.clusterrecovery.backup.TestSite.name;
import static io.clusterrecovery.backup.TestSite.signature;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.clusterrecovery.Code;
import io.clusterrecovery.Master;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Poll;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Secret;
import io.clusterrecovery.Wait;
import io.clusterrecovery.backup.internal.archive.ArchiveWriter;
import io.clusterrecovery.backup.internal.archive.BackupName;
import io.clusterrecovery.backup.internal.archive.Contents;
import io.clusterrecovery.backup.internal.archive.Envelope;
import io.clusterrecovery.backup.internal.archive.Manifest;
import io.clusterrecovery.backup.internal.archive.MasterFile;
import io.clusterrecovery.backup.internal.archive.SigningKey;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.site.ClusterRestore;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.ref.WeakReference;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A backup that must not be restored is refused when it is opened, which reaches no host. */
class BackupOpenerTest extends SiteFixture {

  @Test
  void open_backupOfFormat1_givesItsSnapshotForOneStep() throws IOException {
    try (ClusterDescription cluster =
        ClusterDescription.read(TestSite.FORMAT_1.resolve("site.yaml"))) {
      OpenedBackup backup = ClusterBackups.of(cluster).opener(TestSite.STORED).key(KEY).open();

      Plan plan = planOf(backup);

      assertThat(plan.details())
          .contains("2026-12-26T20:17:47Z", "signed by", "uid " + UID)
          .doesNotContain("PRIVATE KEY");
      assertThat(plan.forced()).isEmpty();
      assertThat(planOf(backup).fingerprint()).isEqualTo(plan.fingerprint());
      assertThat(TestSite.privateFiles()).containsExactly("backup.tar.zst.age");
    }
  }

  @Test
  void open_cutShort_namesTheCause() throws IOException {
    Path file = site.add(1);
    Files.write(file, Arrays.copyOf(Files.readAllBytes(file), 70_000));

    assertRefused(opener(file), Code.BACKUP_DAMAGED, "is cut short: it has 70000 bytes");
    assertRefused(opener(file).acceptUnsignedBackup(), Code.BACKUP_DAMAGED, "is cut short");
  }

  @Test
  void open_oneBitChanged_namesTheCause() throws IOException {
    Path file = site.add(1);
    TestSite.flipBit(file, 100_000);

    assertRefused(
        opener(file), Code.BACKUP_DAMAGED, "was changed: its SHA-256 is not the signed one");
  }

  /**
   * Without a signature, age alone has to find the damage: in the header, at a chunk's border, and
   * at the end.
   */
  @Test
  void open_forcedAndDamagedAnywhere_isRefused() throws IOException {
    Path file = site.add(1);
    Files.delete(signature(file));
    byte[] whole = Files.readAllBytes(file);
    int firstChunk = new String(whole, StandardCharsets.ISO_8859_1).indexOf("\n--- ") + 49 + 16;
    List<Integer> places =
        new ArrayList<>(
            List.of(
                0, 10, 30, 150, firstChunk - 1, firstChunk, firstChunk + 65_552, whole.length - 1));
    new Random(47).ints(8, 0, whole.length).forEach(places::add);

    for (int at : places) {
      Files.write(file, Arrays.copyOf(whole, at));
      assertThat(refusal(opener(file).acceptUnsignedBackup()).code())
          .as("cut at " + at)
          .isEqualTo(Code.BACKUP_DAMAGED);
      Files.write(file, whole);
      TestSite.flipBit(file, at);
      assertThat(refusal(opener(file).acceptUnsignedBackup()).code())
          .as("changed at " + at)
          .isIn(Code.BACKUP_DAMAGED, Code.BACKUP_KEY_WRONG);
    }
  }

  @Test
  void open_anotherKey_isRefusedAndTheRightOneHelps() throws Exception {
    Path file = site.add(1);
    AgeKey other = TestSite.newAgeKey();

    assertRefused(
        site.backups().opener(name(file)).key(other),
        Code.BACKUP_KEY_WRONG,
        "not encrypted to this key (" + other.recipients().get(0));
    assertThat(opener(file).open()).hasToString("the backup " + name(file));
  }

  @Test
  void open_signedByAStranger_isRefusedEvenIfForcedUntilTheSignerIsPinned() throws Exception {
    SigningKey stranger = TestSite.newSigningKey(folder.resolve("stranger.pem"));
    Path file = site.add(site.contents(UID, 1, false, List.of()), stranger);

    assertRefused(
        opener(file).acceptUnsignedBackup(),
        Code.BACKUP_SIGNATURE_REJECTED,
        "does not pin: " + stranger.signer());
    assertThat(
            planOf(
                    site.backups(
                            "{store: store, signers: '%s', clusterUid: %s}"
                                .formatted(stranger.signer(), UID))
                        .opener(name(file))
                        .key(KEY)
                        .open())
                .forced())
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "revision: 686,revision: 9999",
    "stale: true,stale: false",
    "time: 2026,time: 2027",
    "backup: 1,backup: 2",
    "sha256:,sha:"
  })
  void open_signatureFileEdited_isRefused(String from, String to) throws IOException {
    Path file = site.add(site.contents(UID, 1, true, List.of()), site.signing);
    Files.writeString(signature(file), Files.readString(signature(file)).replace(from, to));

    assertRefused(opener(file), Code.BACKUP_SIGNATURE_REJECTED, "The signature file of the backup");
  }

  @Test
  void open_ofAnotherCluster_isRefusedWithAndWithoutItsSignature() throws IOException {
    Path file = site.add(site.contents("032af8da-other", 1, false, List.of()), site.signing);

    assertRefused(opener(file), Code.SNAPSHOT_OF_OTHER_CLUSTER, "is of the cluster 032af8da-other");
    Files.delete(signature(file));
    assertRefused(
        opener(file).acceptUnsignedBackup(),
        Code.SNAPSHOT_OF_OTHER_CLUSTER,
        "is of the cluster 032af8da-other");
  }

  @Test
  void open_unsignedOrUnpinned_needsTheForcedSetting() throws IOException {
    Path file = site.add(1);
    assertRefused(
        site.backups("{}").opener(file.toString()).key(KEY),
        Code.BACKUP_UNSIGNED,
        "pins no signer");
    assertThat(
            planOf(
                    site.backups("{}")
                        .opener(file.toString())
                        .key(KEY)
                        .acceptUnsignedBackup()
                        .open())
                .forced())
        .contains("acceptUnsignedBackup()");

    Files.delete(signature(file));
    assertRefused(opener(file), Code.BACKUP_UNSIGNED, "has no signature file");
    assertThat(planOf(opener(file).acceptUnsignedBackup().open()).forced())
        .contains("acceptUnsignedBackup()");
  }

  @Test
  void open_oldBackupUnderANewName_isRefused() throws IOException {
    Path old = site.add(100);
    Path young = site.store.resolve(BackupName.of(UID, site.clock.now(), 686).toString());
    Files.copy(old, young);
    Files.copy(signature(old), signature(young));

    assertRefused(opener(young), Code.BACKUP_SIGNATURE_REJECTED, "belongs to " + name(old));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/root/.ssh/authorized_keys",
        "/etc/kubernetes/../cron.d/job",
        "/etc/kubernetes-2/x",
        "/etc/systemd/system/sshd.service",
        "/etc/kubernetes/a\nb"
      })
  void open_signedWithAPathOutsideItsPlaces_isRefused(String path) throws IOException {
    Path file =
        site.addWith(List.of(new MasterFile("master-0", path, 0600, "root:root", Secret.of("x"))));

    assertRefused(opener(file), Code.BACKUP_DAMAGED, "names a path outside its places");
  }

  @Test
  void open_pathThatTheSiteAdds_isAccepted() throws IOException {
    Path file =
        site.addWith(
            List.of(
                new MasterFile(
                    "master-0", "/opt/enc/ä b.yaml", 0600, "root:root", Secret.of("x"))));

    assertRefused(opener(file), Code.BACKUP_DAMAGED, "/opt/enc/ä b.yaml of master-0");
    assertThat(
            planOf(
                    site.backups(
                            "{store: store, signers: '%s', clusterUid: %s, files: /opt/enc/}"
                                .formatted(site.signing.signer(), UID))
                        .opener(name(file))
                        .key(KEY)
                        .open())
                .refusals())
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "hosts/m/etc/kubernetes/link,2,not as a plain file",
    "../snapshot_backup.db,0,outside its places",
    "snapshot_backup.db,0,lacks its manifest"
  })
  void open_archiveThatTheSdkWouldNotWrite_isRefused(String entry, char type, String cause)
      throws IOException {
    Path file = folder.resolve("made.tar.zst.age");
    try (TarArchiveOutputStream tar =
        new TarArchiveOutputStream(
            Envelope.sealing(Files.newOutputStream(file), KEY.recipients()))) {
      tar.putArchiveEntry(new TarArchiveEntry(entry, (byte) type));
      tar.closeArchiveEntry();
    }

    assertRefused(
        site.backups().opener(file.toString()).key(KEY).acceptUnsignedBackup(),
        Code.BACKUP_DAMAGED,
        cause);
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void open_keyAndSignatureSavedOnWindows_readLikeCleanOnes(String encoding) throws IOException {
    Path file = site.add(1);
    Path key = Files.copy(TestSite.FORMAT_1.resolve("key.txt"), folder.resolve("key.txt"));
    for (Path text : List.of(key, signature(file))) {
      Files.writeString(
          text,
          "\uFEFF" + Files.readString(text).replace("\n", " \r\n"),
          Charset.forName(encoding));
    }

    assertThat(planOf(site.backups().opener(name(file)).key(AgeKey.read(key)).open()).forced())
        .isEmpty();
  }

  @Test
  void open_linkToABackup_findsItsSignature() throws IOException {
    Path link = Files.createSymbolicLink(folder.resolve("latest.tar.zst.age"), site.add(1));

    assertThat(planOf(site.backups().opener(link.toString()).key(KEY).open()).forced()).isEmpty();
  }

  @Test
  void open_noSuchBackup_namesBothPlaces() throws IOException {
    assertRefused(
        site.backups().opener("none.tar.zst.age").key(KEY),
        Code.BACKUP_MISSING,
        "no backup of that name in " + site.store);
  }

  @ParameterizedTest
  @CsvSource({
    "openshift4, kubeadm, PLATFORM_UNSUPPORTED, cannot recover the platform 'openshift4' on empty hosts",
    "systemd, kubeadm, BACKUP_UNFIT, is of the platform 'kubeadm'",
    "kubeadm, kubeadm, BACKUP_UNFIT, four manifests of the control plane from no master",
    "systemd, systemd, BACKUP_UNFIT, It has those of: master-0 at 10.0.102.10"
  })
  void restore_backupDoesNotFitEmptyHosts_isRefusedWithoutReachingThem(
      String platform, String ofBackup, Code code, String cause) throws IOException {
    Manifest was = CONTENTS.manifest();
    Path file =
        site.add(
            new Contents(
                new Manifest(
                    1,
                    UID,
                    was.time(),
                    1,
                    false,
                    ofBackup,
                    "master-0",
                    Map.of(),
                    List.of(),
                    was.hosts(),
                    List.of()),
                List.of(),
                Optional.empty()),
            site.signing);
    Path yaml =
        Files.writeString(
            folder.resolve("other.yaml"),
            "{platform: %s, masters: {master-0: 10.0.0.10}}".formatted(platform));

    try (ClusterDescription cluster = ClusterDescription.read(yaml)) {
      ClusterRestore restore =
          ClusterBackups.of(cluster)
              .opener(file.toString())
              .key(KEY)
              .acceptUnsignedBackup()
              .open()
              .restore()
              .lost("master-0")
              .masters(Master.of("master-3", "10.0.0.13"));

      RefusedException refused = catchThrowableOfType(RefusedException.class, restore::build);
      assertThat(refused.found()).contains(cause);
      assertThat(refused.code()).isEqualTo(code);
    }
  }

  @Test
  void keys_wrongOnes_areNamedAndNeverQuoted() throws IOException {
    String secret = new String(KEY.keys().get(0).reveal(), UTF_8);
    Path mistyped = Files.writeString(folder.resolve("mistyped"), secret.substring(0, 70));

    assertThat(KEY.toString()).doesNotContain(secret.substring(16));
    assertThatThrownBy(() -> AgeKey.read(mistyped))
        .hasMessageContaining("has a key that is mistyped or incomplete")
        .hasMessageNotContaining(secret.substring(16, 40));
    assertThatThrownBy(() -> AgeKey.read(folder.resolve("none")))
        .hasMessageContaining("Correct the path or its permissions");
    assertThatThrownBy(() -> AgeKey.read(Path.of(secret)))
        .hasMessageContaining("in place of its file")
        .hasMessageNotContaining(secret.substring(16));
    assertThatThrownBy(() -> SigningKey.read(mistyped))
        .hasMessageContaining("holds no Ed25519 private key");
    assertThatThrownBy(() -> site.backups("{recipients: %s}".formatted(secret)))
        .hasMessageContaining("line 3: a recipient is a public key")
        .hasMessageNotContaining(secret.substring(16));
    assertThatThrownBy(() -> site.backups("{store: 's3:/bucket'}").list())
        .hasMessageContaining("s3://bucket/prefix");
    assertThatThrownBy(() -> site.backups("{signers: abc}"))
        .hasMessageContaining("a signer is an Ed25519 public key");
  }

  @Test
  void write_snapshotThatIsShortOrChanged_isRefused() throws IOException {
    for (int length : List.of(100, 200)) {
      try (ArchiveWriter archive =
          new ArchiveWriter(OutputStream.nullOutputStream(), KEY.recipients(), CONTENTS)) {
        assertThat(
                catchThrowableOfType(
                        RefusedException.class,
                        () -> archive.addSnapshot(new ByteArrayInputStream(new byte[100]), length))
                    .code())
            .isEqualTo(length == 100 ? Code.SNAPSHOT_CORRUPT : Code.SNAPSHOT_TRUNCATED);
      }
    }
  }

  private BackupOpener opener(Path file) throws IOException {
    return site.backups().opener(name(file)).key(KEY);
  }

  static Plan planOf(OpenedBackup backup) {
    return RunContext.standalone()
        .plan(
            new RecoveryStep<Boolean>() {
              @Override
              public String operation() {
                return "look";
              }

              @Override
              public Prepared<Boolean> prepare(RunContext run) {
                Plan.Builder plan = Plan.of("look", "");
                Snapshot snapshot = Snapshot.inspect(backup.open(run, plan));
                plan.fact("snapshot", snapshot.toString())
                    .fact(
                        "cluster",
                        "uid " + snapshot.contents().kubernetes().identity().orElseThrow().uid());
                return new Prepared<>(plan.build(), acting -> true);
              }
            });
  }

  private static RefusedException refusal(BackupOpener opener) {
    return catchThrowableOfType(RefusedException.class, opener::open);
  }

  private static void assertRefused(BackupOpener opener, Code code, String cause) {
    RefusedException refused = refusal(opener);
    assertThat(refused.found()).contains(cause);
    assertThat(refused.code()).isEqualTo(code);
  }

  @Test
  void open_againAndAgainOnOneDescription_keepsOnlyTheFilesInUse() throws IOException {
    try (ClusterDescription cluster =
        ClusterDescription.read(TestSite.FORMAT_1.resolve("site.yaml"))) {
      BackupOpener opener = ClusterBackups.of(cluster).opener(TestSite.STORED).key(KEY);
      OpenedBackup kept = opener.open();
      WeakReference<OpenedBackup> forgotten = new WeakReference<>(opener.open());
      RunContext.standalone()
          .await(
              Wait.named("the garbage collector", Duration.ofMinutes(1)),
              () -> {
                System.gc();
                return forgotten.refersTo(null) ? Poll.done(true) : Poll.notYet("still there");
              });

      opener.open().close();

      assertThat(TestSite.privateFiles()).hasSize(1);
      assertThat(planOf(kept).refusals()).isEmpty();
      assertThat(ClusterBackups.of(cluster).store()).isSameAs(ClusterBackups.of(cluster).store());
    }
    assertThat(TestSite.privateFiles()).isEmpty();
  }
}
