package io.clusterrecovery.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Command;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.testkit.Lab;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SharedConnectionIT {
  @Test
  void read_connectionWasOpenedByTheMastersName_usesIt(@TempDir Path folder) throws Exception {
    Path config =
        Files.writeString(
            folder.resolve("config"), "ProxyCommand false\nControlPath " + folder + "/%h\n");
    Path site =
        Files.writeString(
            folder.resolve("site.yaml"),
            "platform: systemd\nssh: {system: true}\nmasters: {localhost: 127.0.0.1}\n");
    try (Lab lab = Lab.builder().start()) {
      lab.createBare("m0");
      List<String> ssh =
          List.of(
              "ssh",
              "-F",
              lab.sshConfig().toString(),
              "-S",
              folder.resolve("localhost").toString(),
              "m0");
      run(ssh, "-MfN");
      try (ClusterDescription cluster = ClusterDescription.reader().sshConfig(config).read(site)) {
        assertThat(cluster.connect("localhost").run(Command.of("hostname")).text()).isEqualTo("m0");
      } finally {
        run(ssh, "-Oexit");
      }
    }
  }

  private static void run(List<String> ssh, String option) throws Exception {
    ProcessBuilder program = new ProcessBuilder(new ArrayList<>(ssh)).inheritIO();
    program.command().add(1, option);
    assertThat(program.start().onExit().get(1, TimeUnit.MINUTES).exitValue()).isZero();
  }
}
