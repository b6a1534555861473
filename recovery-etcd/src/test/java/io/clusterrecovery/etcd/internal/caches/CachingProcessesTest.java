package io.clusterrecovery.etcd.internal.caches;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.FolderHost;
import io.clusterrecovery.etcd.internal.setup.CachingProgram;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CachingProcessesTest {
  private static final int KILLED = 128 + 9;

  @ParameterizedTest
  @CsvSource({"0, true", "1, false"})
  void end_processWithThatId_isKilledOnlyIfItIsStillTheSame(
      int ticksEarlier, boolean killed, @TempDir Path folder) throws Exception {
    RemoteHost host = new FolderHost(folder).remote();
    Process process = new ProcessBuilder("cat").start();
    try {
      long started = CachingProcesses.startOf(host, String.valueOf(process.pid())) - ticksEarlier;

      CachingProcesses.end(
          host,
          List.of(
              new CachingProcesses.CachingProcess(
                  process.pid(),
                  started,
                  CachingProgram.API_SERVER,
                  "cat",
                  Supervisor.unit("api"),
                  false)));
    } finally {
      process.getOutputStream().close();
    }

    assertThat(process.waitFor()).isEqualTo(killed ? KILLED : 0);
  }
}
