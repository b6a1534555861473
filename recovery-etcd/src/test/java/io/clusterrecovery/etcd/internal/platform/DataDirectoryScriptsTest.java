package io.clusterrecovery.etcd.internal.platform;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.CommandResult;
import io.clusterrecovery.etcd.FolderHost;
import io.clusterrecovery.etcd.internal.host.RestorePaths;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The scripts that move etcd's data, on a host that is no longer as the plan saw it. */
class DataDirectoryScriptsTest {
  private static final RestorePaths PATHS = RestorePaths.of("/var/etcd", "/var/r", true);
  private static final String IN_USE = PATHS.dataDir() + "/member/snap/db";
  private static final String RESTORED = PATHS.restored() + "/member/snap/db";
  private static final String OLD = PATHS.oldData() + "-1";

  private final FolderHost host;

  DataDirectoryScriptsTest(@TempDir Path folder) {
    host = new FolderHost(folder).file(IN_USE, "in use");
  }

  @Test
  void moveAside_restoredDataIsGone_leavesTheDataInPlace() {
    CommandResult result = host.run(DataDirectoryScripts.moveAside(PATHS));

    assertThat(host.path(IN_USE)).hasContent("in use");
    assertThat(result.succeeded()).isFalse();
    assertThat(result.err()).contains("nothing to move in");
  }

  @Test
  void moveAside_otherDataIsAsideAlready_keepsBoth() {
    host.file(RESTORED, "restored").file(OLD + "/member/snap/db", "old");

    host.run(DataDirectoryScripts.moveAside(PATHS));

    assertThat(host.path(OLD + "/member/snap/db")).hasContent("old");
    assertThat(host.path(PATHS.oldData() + "-2/member/snap/db")).hasContent("in use");
  }

  @Test
  void moveIn_dataHasAppeared_doesNotRecordThatThereWasNone() {
    host.file(RESTORED, "restored");

    assertThat(run(DataDirectoryScripts.MOVE_IN).succeeded()).isFalse();

    assertThat(host.path(IN_USE)).hasContent("in use");
    assertThat(host.path(OLD)).doesNotExist();
  }

  @Test
  void moveBack_etcdHasJustMadeItsFolder_leavesTheOldDataAside() throws IOException {
    // mv itself refuses only a folder that has content.
    Files.delete(host.path(IN_USE));
    Files.delete(host.path(PATHS.dataDir() + "/member/snap"));
    host.file(OLD + "/member/snap/db", "old");

    assertThat(run(DataDirectoryScripts.MOVE_BACK).err()).contains("other data came in between");

    assertThat(host.path(OLD + "/member/snap/db")).hasContent("old");
  }

  @ParameterizedTest
  @CsvSource({"restored, wal, true", "'', wal, false", "restored, snap, false"})
  void own_restoredData_needsADatabaseAndALog(String database, String folder, boolean accepted) {
    host.file(RESTORED, database).folder(PATHS.restored() + "/member/" + folder);

    assertThat(run(DataDirectoryScripts.OWN).succeeded()).isEqualTo(accepted);
  }

  @ParameterizedTest
  @ValueSource(strings = {"/member/snap/db", "/none"})
  void dropAside_oldStateIsStillAside_keepsItWithItsManifest(String kept) {
    host.file(RESTORED, "restored").file(OLD + kept, "old").file(OLD + "/manifest", "from");

    run(DataDirectoryScripts.DROP_ASIDE);

    assertThat(host.path(RESTORED)).doesNotExist();
    assertThat(host.path(OLD + kept)).hasContent("old");
    assertThat(host.path(OLD + "/manifest")).hasContent("from");
  }

  @Test
  void copyAside_repeatedAfterTheDataHasChanged_keepsTheFirstCopy() {
    host.sh(DataDirectoryScripts.COPY_ASIDE, PATHS.dataDir(), PATHS.oldData());
    host.file(IN_USE, "forced");

    CommandResult again =
        host.sh(DataDirectoryScripts.COPY_ASIDE, PATHS.dataDir(), PATHS.oldData());

    assertThat(again.succeeded()).as(again.summary()).isTrue();
    assertThat(host.path(OLD + "/member/snap/db")).hasContent("in use");
  }

  @Test
  void noteUnit_repeatedAfterTheStop_keepsTheFirstState() {
    for (String state : List.of("active", "inactive")) {
      host.program("systemctl", "echo ActiveState=" + state);
      host.run(DataDirectoryScripts.noteUnit("etcd", PATHS.unitState()));
    }

    assertThat(host.path(PATHS.unitState())).hasContent("ActiveState=active");
  }

  private CommandResult run(String script) {
    return host.run(DataDirectoryScripts.command(script, PATHS));
  }
}
