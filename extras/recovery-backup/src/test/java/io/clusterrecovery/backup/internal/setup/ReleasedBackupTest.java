package io.clusterrecovery.backup.internal.setup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Secret;
import io.clusterrecovery.backup.AgeKey;
import io.clusterrecovery.backup.BackupVerdict;
import io.clusterrecovery.backup.ClusterBackups;
import io.clusterrecovery.backup.internal.archive.ArchiveReader;
import io.clusterrecovery.backup.internal.archive.Contents;
import io.clusterrecovery.backup.internal.archive.Manifest;
import io.clusterrecovery.backup.internal.archive.Places;
import io.clusterrecovery.backup.internal.archive.SignatureFile;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.site.internal.shared.BackupFinder;
import io.clusterrecovery.testkit.internal.release.Checkout;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Backups that releases wrote: fb3dfa33 added the modes of folders, cf75667a etcd's members, and
 * 5c7044ad their URLs. They are never made anew.
 */
class ReleasedBackupTest {
  private static final Path STORE =
      Checkout.module("backup").resolve("src/test/resources/io/clusterrecovery/backup/fb3dfa33");
  private static final Path KEY = STORE.resolveSibling("format-1/key.txt");
  private static final String NAME = "billing-20261230T000309Z-r2.tar.zst.age";

  @ParameterizedTest
  @CsvSource({"fb3dfa33, " + NAME, "cf75667a, billing-20261231T034631Z-r2.tar.zst.age"})
  void verify_releasedBackup_isWhole(String release, String name) {
    try (ClusterDescription cluster = siteOf(release)) {
      BackupVerdict verdict =
          ClusterBackups.of(cluster)
              .verifier()
              .backup(name)
              .key(AgeKey.read(KEY))
              .withoutScratchEtcd()
              .build()
              .verify()
              .orThrow();

      assertThat(verdict.proven()).isEqualTo(BackupVerdict.Level.WHOLE);
    }
  }

  @Test
  void members_releasedSignatureFile_areThoseThatEtcdListed() {
    BackupFinder finder = BackupFinder.findInstalled().orElseThrow();
    try (ClusterDescription cluster = siteOf("cf75667a")) {
      assertThat(finder.members(cluster, finder.newest(cluster).orElseThrow()))
          .isEqualTo(
              Map.of(
                  "abbddea1b45a0bee",
                  "master-0",
                  "957d5ce5f63bed47",
                  "master-1",
                  "e1ba7c6868f0d41b",
                  "master-2"));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"master-1", "10.0.0.11", "members:", "urls:", "urls-signature:"})
  void isIntact_laterLineIsDamaged_isFalse(String part) throws IOException {
    String text = Files.readString(STORE.resolveSibling("5c7044ad/urls.sig"));

    assertThat(SignatureFile.parse(text.replace(part, "x" + part).getBytes(UTF_8)).isIntact())
        .isFalse();
  }

  @Test
  void locatedMembers_releasedSignatureFile_haveTheirUrls() throws IOException {
    SignatureFile file =
        SignatureFile.parse(Files.readAllBytes(STORE.resolveSibling("5c7044ad/urls.sig")));

    assertThat(file.isIntact()).isTrue();
    assertThat(file.locatedMembers())
        .containsExactly(
            new EtcdMember(
                "abbddea1b45a0bee",
                "master-0",
                List.of(URI.create("https://etcd-0.example.com:2380")),
                List.of(
                    URI.create("https://10.0.0.10:2379"), URI.create("https://[fd00::10]:2379")),
                EtcdMember.Role.VOTER),
            new EtcdMember(
                "957d5ce5f63bed47",
                "master-1",
                List.of(URI.create("https://10.0.0.11:2380")),
                List.of(),
                EtcdMember.Role.VOTER));
  }

  @Test
  void permissions_keysThatOnlyTheirFolderProtects_areAsOnTheOldHost() throws IOException {
    List<Secret> keys =
        Files.readAllLines(KEY).stream()
            .filter(line -> line.startsWith("AGE-"))
            .map(Secret::of)
            .toList();
    Contents backup =
        new ArchiveReader(NAME, Places.of(List.of("etcd"), List.of()), true, Map.of())
            .read(STORE.resolve(NAME), keys, read -> {});

    Permissions permissions = new Permissions(backup);

    assertThat(permissions.foldersOf(backup.files()))
        .containsExactly(
            new Manifest.Folder("/etc/etcd", "750", "root:root"),
            new Manifest.Folder("/etc/etcd/pki", "710", "root:daemon"));
    assertThat(backup.files())
        .filteredOn(file -> file.path().endsWith(".key"))
        .extracting(file -> permissions.protect(file).mode())
        .containsExactly(0644, 0644);
  }

  private static ClusterDescription siteOf(String release) {
    return ClusterDescription.read(STORE.resolveSibling(release).resolve("site.yaml"));
  }
}
