package io.clusterrecovery.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.backup.internal.archive.SignatureFile;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.site.ClusterDescription;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The signature file names a backup's members, so that a diagnosis can tell its history. */
class BackupMembersTest {
  @ParameterizedTest
  @CsvSource({"a1=, true", "b2=, false"})
  void members_inTheSignatureFile_countOnlyAsSigned(
      String stored, boolean known, @TempDir Path folder) throws Exception {
    try (TestSite site = new TestSite(folder)) {
      Path file = TestSite.signature(site.add(1));
      String earlier = Files.readString(file);
      ClusterDescription cluster =
          site.cluster(
              "{store: store, signers: ['%s'], clusterUid: %s}"
                  .formatted(site.signing.signer(), TestSite.UID));
      SiteBackupFinder finder = new SiteBackupFinder();
      assertThat(finder.members(cluster, finder.newest(cluster).orElseThrow())).isEmpty();

      String text =
          SignatureFile.parse(Files.readAllBytes(file))
              .withMembers(List.of(member("a1", "m ä=0\n"), member("c3", "")), site.signing)
              .text();
      Files.writeString(
          file, text.replace("members: a1=", "members: " + stored).replace("\n", "\r\n"));

      assertThat(text).as("the lines that earlier releases read").startsWith(earlier);
      assertThat(finder.members(cluster, finder.newest(cluster).orElseThrow()))
          .isEqualTo(known ? Map.of("a1", "m ä=0\n", "c3", "") : Map.of());
      assertThat(finder.locateMembers(cluster, finder.newest(cluster).orElseThrow()))
          .isEqualTo(known ? List.of(member("a1", "m ä=0\n"), member("c3", "")) : List.of());

      Files.writeString(file, text.replace("10.0.0.1", "10.0.0.9"));
      assertThat(finder.locateMembers(cluster, finder.newest(cluster).orElseThrow()))
          .hasSize(2)
          .allMatch(member -> member.peerUrls().isEmpty());
    }
  }

  private static EtcdMember member(String id, String name) {
    return new EtcdMember(
        id, name, List.of(URI.create("https://10.0.0.1:2380")), List.of(), EtcdMember.Role.VOTER);
  }
}
