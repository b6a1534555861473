package io.clusterrecovery.etcd.internal.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ArchivedKeysTest {
  @ParameterizedTest
  @CsvSource({
    "-czf, etc, tar -C / --skip-old-files -xzf - etc/kubernetes/pki",
    "-cf, ./etc, tar -C / --skip-old-files -xf - ./etc/kubernetes/pki",
    "-czf, var, ''"
  })
  void findCommand_archiveOfTar_namesTheFolderAsItIsStored(
      String flags, String packed, String command, @TempDir Path folder)
      throws IOException, InterruptedException {
    Files.writeString(
        Files.createDirectories(folder.resolve("etc/kubernetes/pki")).resolve("sa.key"), "key");
    Files.createDirectory(folder.resolve("var"));
    assertThat(
            new ProcessBuilder("tar", flags, "archive", packed)
                .directory(folder.toFile())
                .start()
                .waitFor())
        .isZero();

    assertThat(
            ArchivedKeys.findCommand(folder.resolve("archive"))
                .map(words -> String.join(" ", words))
                .orElse(""))
        .isEqualTo(command);
  }
}
