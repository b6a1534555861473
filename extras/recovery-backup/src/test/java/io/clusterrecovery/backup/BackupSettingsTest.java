package io.clusterrecovery.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.site.ClusterDescription;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BackupSettingsTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "store: [a]",
        "store: ftp://a",
        "recipients: nobody",
        "signers: x",
        "clusterUid: a b",
        "files: relative",
        "addressingStyle: odd",
        "serverSideEncryption: odd"
      })
  void read_wrongValue_warnsOnceAndBlocksNoRecovery(String value, @TempDir Path folder)
      throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("site.yaml"),
            "platform: kubeadm\nmasters: {a: 10.0.0.1}\nbackup:\n  " + value);

    try (ClusterDescription cluster = ClusterDescription.read(file)) {
      assertThat(cluster.warnings()).singleElement().asString().contains("line 4: ");
      assertThat(new SiteBackupFinder().canTake(cluster)).isFalse();
    }
  }
}
