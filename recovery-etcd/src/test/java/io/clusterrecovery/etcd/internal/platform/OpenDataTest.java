package io.clusterrecovery.etcd.internal.platform;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.CommandResult;
import io.clusterrecovery.etcd.RunHere;
import io.clusterrecovery.internal.shared.host.HostScripts;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The real script, on a folder whose files this process has open. */
class OpenDataTest {
  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"snap/db", "wal/0000000000000000-0000000000000000.wal"})
  void move_processHasTheDataOpen_leavesItUntilItIsClosed(String name) throws Exception {
    Path file = folder.resolve("data/member/" + name);
    Files.createDirectories(file.getParent());

    try (var open = Files.newOutputStream(file)) {
      open.write(1);
      assertThat(move()).contains("process " + ProcessHandle.current().pid());
      assertThat(file).exists();
    }

    assertThat(move()).isEmpty();
    assertThat(folder.resolve("old-1/member/" + name)).exists();
  }

  private String move() {
    CommandResult result =
        RunHere.run(
            HostScripts.sh(DataDirectoryScripts.MOVE, folder + "/data", folder + "/old", "test"));
    return result.out() + result.err();
  }
}
