package io.clusterrecovery.site.internal.scope;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.internal.shared.host.HostScripts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PeerTracesTest {

  @Test
  void script_connectionsAndLog_givesEachHostOnce(@TempDir Path bin) throws IOException {
    standIn(
        bin.resolve("ss"),
        """
        ESTAB 0 0 [::ffff:10.0.0.10]:2380 [::ffff:10.0.0.11]:40000
        TIME-WAIT 0 0 [fd00::10]:2380 [fd00::12]:40001
        """);
    standIn(
        bin.resolve("journalctl"),
        """
        {"msg":"added member","added-peer-peer-urls":["https://etcd-3.test:2380"]}
        {"msg":"added new remote peer","remote-peer-urls":["https://10.0.0.11:2380"]}
        """);
    ProcessBuilder shell =
        new ProcessBuilder(
            "sh", "-c", HostScripts.load(PeerTraces.class, "peer-traces.sh"), "sh", "2380");
    shell.environment().put("PATH", bin + ":" + System.getenv("PATH"));

    assertThat(new String(shell.start().getInputStream().readAllBytes(), UTF_8).lines())
        .startsWith("10.0.0.11", "fd00::12")
        .contains("etcd-3.test")
        .doesNotHaveDuplicates();
  }

  private static void standIn(Path program, String output) throws IOException {
    Files.writeString(program, "#!/bin/sh\ncat <<'END'\n" + output + "END\n");
    assertThat(program.toFile().setExecutable(true)).isTrue();
  }
}
