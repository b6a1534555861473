package io.clusterrecovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.internal.journal.Journal;
import io.clusterrecovery.internal.shared.files.InputLimit;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InputLimitTest {
  @TempDir Path folder;

  @Test
  void read_oneByteOverTheLimit_isRefused() throws IOException {
    assertThat(InputLimit.SITE_FILE.read(zeros(256 << 10))).hasSize(256 << 10);
    assertThatThrownBy(() -> InputLimit.SITE_FILE.read(zeros((256 << 10) + 1)))
        .hasMessageContaining("is larger than 256 KiB, the limit for a site file");
  }

  @Test
  void journal_ofGigabytes_isRefusedAndLeftAsItIs() throws IOException {
    Path file = zeros(3L << 30);

    assertThatThrownBy(() -> Journal.openExisting(file, Clock.system()))
        .hasMessageContaining("is larger than 32 MiB");
    assertThat(file).hasSize(3L << 30);
  }

  private Path zeros(long size) throws IOException {
    Path file = folder.resolve("file");
    try (RandomAccessFile sparse = new RandomAccessFile(file.toFile(), "rw")) {
      sparse.setLength(size);
    }
    return file;
  }
}
