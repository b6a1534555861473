package io.clusterrecovery.backup.internal.store;

import static io.clusterrecovery.backup.internal.store.StoreContract.assertRefused;
import static io.clusterrecovery.backup.internal.store.StoreContract.content;
import static io.clusterrecovery.backup.internal.store.StoreContract.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.clusterrecovery.Code;
import io.clusterrecovery.backup.BackupStore;
import io.clusterrecovery.backup.FolderStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** On a file system of 1 MiB, which only root can mount. */
// Takes about 2 s.
class FolderStoreIT {
  @TempDir Path folder;

  @BeforeEach
  void mount() throws Exception {
    run("mount", "-t", "tmpfs", "-o", "size=1m", "backups", folder.toString());
  }

  @AfterEach
  void unmount() throws Exception {
    run("umount", folder.toString());
  }

  @Test
  void write_fullDisk_refusesUntilABackupIsDeleted() throws IOException {
    BackupStore store = FolderStore.at(folder);
    put(store, "old.age", content(700_000));
    try (BackupStore.Draft draft = store.create("new.age")) {
      assertRefused(() -> draft.stream().write(content(700_000)), Code.DISK_FULL, "is full");
      assertThatIllegalStateException().isThrownBy(draft::publish);
    }

    store.delete(new BackupStore.Entry("old.age", 700_000, false));
    put(store, "new.age", content(700_000));

    assertThat(store.list()).containsExactly(new BackupStore.Entry("new.age", 700_000, false));
  }

  @Test
  void create_readOnlyMount_refusesUntilItIsWritable() throws Exception {
    BackupStore store = FolderStore.at(folder);
    run("mount", "-o", "remount,ro", folder.toString());
    assertRefused(() -> store.create("a.age"), Code.READ_ONLY, "Mount it for writing");

    run("mount", "-o", "remount,rw", folder.toString());
    put(store, "a.age", content(1));

    assertThat(store.list()).hasSize(1);
  }

  private static void run(String... command) throws Exception {
    Process program = new ProcessBuilder(command).inheritIO().start();
    assertThat(program.waitFor(1, TimeUnit.MINUTES)).isTrue();
    assertThat(program.exitValue()).as(String.join(" ", command)).isZero();
  }
}
