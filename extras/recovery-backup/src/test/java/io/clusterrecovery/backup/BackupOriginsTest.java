package io.clusterrecovery.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.Hazard;
import io.clusterrecovery.backup.internal.archive.SignatureFile;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.site.internal.shared.BackupFinder;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The site has master-0 at 10.0.102.10. A copy signs its backups with the site's key. */
class BackupOriginsTest extends SiteFixture {

  @Test
  void newest_aCopyHasANewerOne_isTheClustersOwn() throws IOException {
    String own = add(5, "master-0=10");
    String copy = add(1, "master-0=77");
    ClusterBackups backups = site.backups();

    assertThat(new SiteBackupFinder().newest(backups.cluster()).map(BackupFinder.Found::name))
        .contains(own);
    assertThat(backups.listing().foreign()).isEqualTo(Map.of(copy, "master-0 (10.0.102.77)"));
    assertThat(backups.verifier().build().verify(site.run()).backup().map(Backup::name))
        .contains(own);
    assertThat(
            backups
                .taker()
                .previous(backups.cluster(), site.clock.now(), any -> false, any -> {})
                .map(Backup::name))
        .contains(own);
  }

  @Test
  void open_backupOfACopy_isAHazardUntilTheSetterNamesIt() throws IOException {
    String own = add(5, "master-0=10");
    String copy = add(1, "master-0=77");
    site.backups();
    Files.writeString(folder.resolve("ssh_config"), "ProxyCommand false\n");
    Path file =
        Files.writeString(
            folder.resolve("site.yaml"),
            "\nssh: {config: ssh_config}\n",
            StandardOpenOption.APPEND);

    try (ClusterDescription cluster = ClusterDescription.read(file)) {
      ClusterBackups backups = ClusterBackups.of(cluster);

      assertThat(hazards(backups.opener(own))).isEmpty();
      assertThat(hazards(backups.opener(copy))).extracting(Hazard::named).containsExactly(false);
      assertThat(hazards(backups.opener(copy).acceptOtherHistory()))
          .extracting(Hazard::named)
          .containsExactly(true);
    }
  }

  private static List<Hazard> hazards(BackupOpener opener) {
    return BackupOpenerTest.planOf(opener.key(TestSite.KEY).open()).hazards();
  }

  @Test
  void prune_besideACopy_followsTheClustersOwnChain() throws IOException {
    add(9, "copy=77");
    String first = add(8, "old=1", "older=2");
    String second = add(7, "old=1", "master-0=10");
    add(6, "master-0=10");
    add(1, "copy=77");

    assertThat(prune()).containsExactly(second, first);
  }

  @Test
  void prune_newerOnesLackAMaster_keepsTheNewestWithIt() throws IOException {
    String first = add(8, "master-0=10", "twin=11");
    add(7, "master-0=10", "twin=11");
    add(1, "twin=11", "copy=77");

    assertThat(prune()).containsExactly(first);
  }

  @Test
  void prune_onlyForeignOnes_refusesUntilAnOwnOneIsTaken() throws IOException {
    add(3, "production=77");
    add(2, "production=77");

    assertThatThrownBy(this::prune).hasMessageContaining("10.0.102.77");
    add(1, "master-0=10");
    assertThat(prune()).isEmpty();
  }

  private List<String> prune() throws IOException {
    return site.run().carryOut(site.backups().pruner().keep(1).build());
  }

  private String add(int hoursAgo, String... members) throws IOException {
    Path backup = site.add(hoursAgo);
    Path file = TestSite.signature(backup);
    List<EtcdMember> listed =
        Stream.of(members)
            .map(text -> text.split("=", 2))
            .map(parts ->
                new EtcdMember(
                    parts[1],
                    parts[0],
                    List.of(URI.create("https://10.0.102.%s:2380".formatted(parts[1]))),
                    List.of(),
                    EtcdMember.Role.VOTER))
            .toList();
    Files.writeString(
        file,
        SignatureFile.parse(Files.readAllBytes(file)).withMembers(listed, site.signing).text());
    return TestSite.name(backup);
  }
}
