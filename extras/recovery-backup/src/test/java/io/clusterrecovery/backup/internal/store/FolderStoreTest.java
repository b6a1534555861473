package io.clusterrecovery.backup.internal.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.Code;
import io.clusterrecovery.backup.BackupStore;
import io.clusterrecovery.backup.BackupStore.Draft;
import io.clusterrecovery.backup.BackupStore.Entry;
import io.clusterrecovery.backup.FolderStore;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FolderStoreTest extends StoreContract {
  @TempDir Path folder;

  @Override
  BackupStore store() {
    return FolderStore.at(folder);
  }

  @Test
  void list_missingFolder_refusesUntilTheFirstBackup() throws IOException {
    Path missing = folder.resolve("share/prod");
    BackupStore store = FolderStore.at(missing);
    assertRefused(store::list, Code.FILE_UNREADABLE, "mount the share");
    assertRefused(() -> store.read("a.age"), Code.FILE_UNREADABLE, missing + " does not exist");

    put(store, "a.age", content(1));

    assertThat(store.list()).hasSize(1);
    assertThat(mode(missing)).isEqualTo("rwx------");
  }

  @Test
  void create_draft_isHiddenAndPrivate() throws IOException {
    try (Draft draft = store().create("a.age")) {
      assertThat(files()).singleElement().asString().startsWith(".a.age.");
      assertThat(mode(folder.resolve(files().get(0)))).isEqualTo("rw-------");
      draft.publish();
    }

    assertThat(files()).containsExactly("a.age");
    assertThat(mode(folder.resolve("a.age"))).isEqualTo("rw-------");
  }

  @Test
  void create_fileInPlaceOfTheFolder_refusesUntilItIsGone() throws IOException {
    Path file = Files.createFile(folder.resolve("prod"));
    BackupStore store = FolderStore.at(file);
    assertRefused(() -> store.create("a.age"), Code.FILE_UNWRITABLE, "not a folder");
    assertRefused(store::list, Code.FILE_UNREADABLE, "not a folder");

    Files.delete(file);
    put(store, "a.age", content(1));

    assertThat(store.list()).hasSize(1);
  }

  @Test
  void anyCall_foldersAndLinksOfOthers_leavesThemAlone() throws IOException {
    Files.createDirectory(folder.resolve("lost+found"));
    Files.createFile(folder.resolve(".nfs0001"));
    Files.createSymbolicLink(folder.resolve("dangling"), folder.resolve("nowhere"));
    Files.createSymbolicLink(folder.resolve("circle"), folder.resolve("circle"));
    Files.writeString(folder.resolve("README"), "x");

    store().delete(new Entry("lost+found", 0, false));

    assertThat(store().list()).containsExactly(new Entry("README", 1, false));
    assertRefused(() -> store().read("lost+found"), Code.BACKUP_MISSING, "no file");
    assertRefused(() -> store().create("dangling"), Code.FILE_UNWRITABLE, "exists already");
    assertThat(files()).hasSize(5);
  }

  @Test
  void renameWithoutReplacing_twoWriters_keepsTheFirstFile() throws IOException {
    Path first = Files.writeString(folder.resolve("first"), "1");
    Path second = Files.writeString(folder.resolve("second"), "2");

    PartFile.renameWithoutReplacing(folder, first, "a.age");

    assertThatThrownBy(() -> PartFile.renameWithoutReplacing(folder, second, "a.age"))
        .isInstanceOf(FileAlreadyExistsException.class);
    assertThat(folder.resolve("a.age")).hasContent("1");
    assertThat(files()).containsExactlyInAnyOrder("a.age", "second");
  }

  @Test
  void renameWithoutReplacing_claimOfAnotherWriter_failsUntilTheClaimIsDeleted()
      throws IOException {
    Files.createFile(folder.resolve(".a.age.0000000000000000.part"));
    Path part = Files.writeString(folder.resolve(".mine"), "1");
    assertThatThrownBy(() -> PartFile.renameWithoutReplacing(folder, part, "a.age"))
        .isInstanceOf(FileAlreadyExistsException.class);

    store().list().forEach(store()::delete);
    PartFile.renameWithoutReplacing(folder, part, "a.age");

    assertThat(files()).containsExactly("a.age");
  }

  private List<String> files() throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.map(file -> file.getFileName().toString()).toList();
    }
  }

  private static String mode(Path file) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
  }
}
