package io.clusterrecovery.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FolderJournalTest {
  @TempDir Path folder;

  @Test
  void append_whereAnotherProcessHasWritten_refusesAndKeepsItsLine() throws IOException {
    FolderJournal mine = new FolderJournal(folder.resolve("journal"));
    FolderJournal other = new FolderJournal(folder.resolve("journal"));
    assertThat(mine.read()).isEmpty();

    assertThat(mine.append(0, "begun")).isTrue();
    assertThat(other.append(1, "taken over")).isTrue();

    assertThat(mine.append(1, "done")).isFalse();
    assertThat(mine.append(3, "done")).isFalse();
    assertThat(mine.read()).containsExactly("begun", "taken over");
  }
}
