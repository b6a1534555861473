package io.clusterrecovery.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Code;
import io.clusterrecovery.backup.internal.archive.SignatureFile;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.site.ClusterDescription;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The signature file names a backup's members, so that a diagnosis can tell its history. */
class BackupMembersTest {
  @Test
  void members_inTheSignatureFile_countOnlyAsSigned(@TempDir Path folder) throws Exception {
    try (TestSite site = new TestSite(folder)) {
      Path file = TestSite.signature(site.add(1));
      String earlier = Files.readString(file);
      ClusterDescription cluster = site.backups().cluster();
      SiteBackupFinder finder = new SiteBackupFinder();
      assertThat(finder.members(cluster, finder.newest(cluster).orElseThrow())).isEmpty();

      String text =
          SignatureFile.parse(Files.readAllBytes(file))
              .withMembers(List.of(member("a1", "m ä=0\n"), member("c3", "")), site.signing)
              .text();
      Files.writeString(file, text.replace("\n", "\r\n"));

      assertThat(text).as("the lines that earlier releases read").startsWith(earlier);
      assertThat(finder.members(cluster, finder.newest(cluster).orElseThrow()))
          .isEqualTo(Map.of("a1", "m ä=0\n", "c3", ""));
      assertThat(finder.locateMembers(cluster, finder.newest(cluster).orElseThrow()))
          .isEqualTo(List.of(member("a1", "m ä=0\n"), member("c3", "")));

      Files.writeString(file, text.replace("members: a1=", "members: b2="));
      assertThat(ClusterBackups.of(cluster).list())
          .extracting(backup -> backup.problem().orElseThrow().code())
          .containsExactly(Code.BACKUP_SIGNATURE_REJECTED);
      SignatureFile changed = SignatureFile.parse(Files.readAllBytes(file));
      assertThat(changed.signedMembers()).isEmpty();
      assertThat(changed.locatedMembers()).isEmpty();

      Files.writeString(file, text.replace("10.0.0.1", "10.0.0.9"));
      assertThat(SignatureFile.parse(Files.readAllBytes(file)).locatedMembers())
          .hasSize(2)
          .allMatch(member -> member.peerUrls().isEmpty());
    }
  }

  private static EtcdMember member(String id, String name) {
    return new EtcdMember(
        id, name, List.of(URI.create("https://10.0.0.1:2380")), List.of(), EtcdMember.Role.VOTER);
  }
}
