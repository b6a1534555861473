package io.clusterrecovery.etcd.internal.platform.staticpod;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.internal.shared.host.HostScripts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The script runs in a real shell. The runtimes' programs are stand-ins that write their calls
 * down.
 */
class ImageToolTest {
  private static final String RUNTIME =
      """
      #!/bin/sh
      [ "${0##*/}" = "$RUNTIME" ] || exit 127
      echo "$*" >> calls
      case "$1 $2" in
        'image mount') echo "$PWD/image" ;;
        'cp '*) cp "image${2#*:}" "$3" ;;
      esac
      """;

  @TempDir Path folder;

  @BeforeEach
  void installRuntimes() throws IOException {
    for (String name : List.of("systemctl", "ctr", "podman", "docker")) {
      assertThat(Files.writeString(folder.resolve(name), RUNTIME).toFile().setExecutable(true))
          .isTrue();
    }
  }

  @ParameterizedTest
  @CsvSource({"podman, etcdutl, image unmount", "docker, etcdutl, rm", "docker, etcdctl, rm"})
  void copy_etcdIsDown_takesTheToolFromTheStoreAndCleansUp(
      String runtime, String tool, String lastCall) throws Exception {
    Files.writeString(
        Files.createDirectories(folder.resolve("image/usr/local/bin")).resolve(tool), tool);

    assertThat(run(runtime, "find")).isZero();
    assertThat(Files.readAllLines(folder.resolve("calls"))).hasSize(1);
    assertThat(run(runtime, "copy")).isZero();

    assertThat(folder.resolve("run/tool")).hasContent(tool);
    assertThat(folder.resolve("run/tool.image")).doesNotExist();
    assertThat(Files.readAllLines(folder.resolve("calls"))).last().asString().startsWith(lastCall);
  }

  @Test
  void find_noProgramReadsTheStore_fails() throws Exception {
    assertThat(run("crio", "find")).isOne();
  }

  private int run(String runtime, String mode) throws Exception {
    ProcessBuilder shell =
        new ProcessBuilder(
                "sh",
                "-c",
                HostScripts.load(ImageTool.class, "image-tool.sh"),
                "sh",
                mode,
                "etcd:3",
                "",
                folder + "/run/tool",
                "etcdutl",
                "etcdctl")
            .directory(folder.toFile());
    shell.environment().put("RUNTIME", runtime);
    shell.environment().merge("PATH", folder.toString(), (path, first) -> first + ":" + path);
    return shell.start().waitFor();
  }
}
