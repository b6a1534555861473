package io.clusterrecovery.backup.internal.extract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SpoolTest {
  @Test
  void writeTo_fileHasAppearedMeanwhile_keepsIt(@TempDir Path folder) throws IOException {
    try (Spool spool = new Spool(folder.resolve("scratch"))) {
      spool.add(0, "a", "ours");
      Path file = Files.writeString(folder.resolve("objects.yaml"), "theirs");

      assertThatThrownBy(() -> spool.writeTo(file)).isInstanceOf(FileAlreadyExistsException.class);

      assertThat(file).hasContent("theirs");
    }
  }
}
