package io.clusterrecovery.backup.internal.setup;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Command;
import io.clusterrecovery.internal.shared.host.FileInstaller;
import io.clusterrecovery.internal.shared.host.HostScripts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InstallFileScriptTest {
  @Test
  void install_twiceOverAnotherFile_keepsTheHostsOriginal(@TempDir Path folder) throws Exception {
    Path file = Files.writeString(folder.resolve("ca.key"), "original");
    String kept = folder + "/replaced";
    Command install =
        HostScripts.sh(
            HostScripts.load(FileInstaller.class, "install-file.sh"),
            file.toString(),
            "600",
            Files.getOwner(file).getName(),
            kept);

    for (String content : List.of("of one backup", "of another backup")) {
      Process process =
          new ProcessBuilder(install.arguments())
              .redirectInput(Files.writeString(folder.resolve("sent"), content).toFile())
              .start();

      assertThat(process.waitFor()).isZero();
      assertThat(file).hasContent(content);
      assertThat(Path.of(kept + file)).hasContent("original");
    }
  }
}
