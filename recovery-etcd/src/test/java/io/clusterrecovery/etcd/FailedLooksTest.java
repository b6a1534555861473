package io.clusterrecovery.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.clusterrecovery.Command;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.internal.history.RestoreRecord;
import io.clusterrecovery.etcd.internal.host.HostData;
import io.clusterrecovery.etcd.internal.host.HostFacts;
import io.clusterrecovery.etcd.internal.host.HostProcess;
import io.clusterrecovery.etcd.internal.platform.staticpod.KubeletState;
import io.clusterrecovery.etcd.internal.status.CertificateDates;
import io.clusterrecovery.internal.shared.host.HostCommands;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The real scripts, while one of their programs is killed. Its silence must not be an answer. */
class FailedLooksTest {
  @ParameterizedTest
  @CsvSource({
    "data, stat",
    "data, head",
    "processes, sort",
    "processes, tr",
    "certificates, sed",
    "kubelet, systemctl",
    "room, du",
    "room, df",
    "records, sh"
  })
  void look_programIsKilled_failsWithTheReason(String look, String program, @TempDir Path folder)
      throws IOException {
    Path database = Files.createDirectories(folder.resolve("member/snap")).resolve("db");
    Files.write(database, new byte[1]);
    Files.writeString(Files.createDirectories(folder.resolve("member/wal")).resolve("0.wal"), "x");
    RemoteHost host = killing(program, folder);
    String data = folder.toString();

    assertThatThrownBy(
            () -> {
              switch (look) {
                case "data" -> HostData.on(host, data);
                case "processes" -> HostProcess.on(host);
                case "certificates" -> CertificateDates.of(host, List.of(database.toString()));
                case "kubelet" -> KubeletState.of(host, "kube-system");
                case "room" -> HostFacts.of(host, data, "localhost", data + "/run");

                default -> RestoreRecord.readAll(host);
              }
            })
        .hasMessageContaining("exit status");
  }

  @Test
  void holds_testIsKilled_isNeitherYesNorNo(@TempDir Path folder) throws IOException {
    RemoteHost host = killing("test", folder);

    assertThat(HostCommands.holds(host, "a test", Command.of("false"))).isFalse();
    assertThatThrownBy(() -> HostCommands.holds(host, "a test", Command.of("test")))
        .hasMessageContaining("137");
  }

  @Test
  void historyCheck_noHostWasRead_refuses(@TempDir Path folder) throws IOException {
    RemoteHost host = killing("sh", folder);
    HistoryCheck check =
        HistoryCheck.by(SystemdEtcd.unit("etcd"))
            .staying("a", host, () -> EtcdCluster.at(URI.create("http://a.test:2379")).build())
            .leaving("b", host)
            .build();

    assertThatThrownBy(check::check).hasMessageContaining("137");
  }

  private static RemoteHost killing(String program, Path folder) throws IOException {
    Files.setPosixFilePermissions(
        Files.writeString(folder.resolve(program), "#!/bin/sh\nexit 137\n"),
        PosixFilePermissions.fromString("rwx------"));
    String path = "PATH=" + folder + ":" + System.getenv("PATH");
    RemoteHost host = mock(RemoteHost.class);
    when(host.name()).thenReturn("h");
    when(host.run(any()))
        .thenAnswer(call ->
            RunHere.run(
                Command.of(
                    "env",
                    Stream.concat(
                            Stream.of(path), call.<Command>getArgument(0).arguments().stream())
                        .toArray(String[]::new))));
    return host;
  }
}
