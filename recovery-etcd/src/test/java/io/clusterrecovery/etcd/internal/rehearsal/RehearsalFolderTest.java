package io.clusterrecovery.etcd.internal.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.RunId;
import io.clusterrecovery.etcd.FolderHost;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RehearsalFolderTest {
  private static final RunId RUN = new RunId("20260101-000000-1");
  private static final String FILE = RehearsalFolder.PATH + "/notes";

  private final FolderHost host;
  private final RehearsalFolder rehearsal;

  RehearsalFolderTest(@TempDir Path folder) {
    host = new FolderHost(folder);
    rehearsal = new RehearsalFolder(host.remote());
  }

  @Test
  void claim_folderWithSomebodysFiles_fails() {
    host.file(FILE, "theirs");

    assertThatThrownBy(() -> rehearsal.claim(RUN)).hasMessageContaining("rmdir");

    assertThat(host.path(RehearsalFolder.PATH + "/rehearsal")).doesNotExist();
  }

  @Test
  void clean_folderThatNoRehearsalHasClaimed_keepsItsFiles() {
    host.file(FILE, "theirs");

    assertThatThrownBy(rehearsal::clean).hasMessageContaining("rmdir");

    assertThat(host.path(FILE)).hasContent("theirs");
  }

  @Test
  void clean_claimedFolder_removesItsFiles() {
    rehearsal.claim(RUN);
    host.file(FILE, "ours");

    rehearsal.clean();

    assertThat(host.path(FILE)).doesNotExist();
  }
}
