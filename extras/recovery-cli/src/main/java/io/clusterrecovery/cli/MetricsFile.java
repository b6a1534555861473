package io.clusterrecovery.cli;

import static io.clusterrecovery.internal.shared.failure.Refusals.refused;

import io.clusterrecovery.Code;
import io.clusterrecovery.FailureText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** The file of {@code --metrics}. */
final class MetricsFile {
  private MetricsFile() {}

  /**
   * node_exporter reads only files that end with .prom, so it never sees half a file. It runs as
   * another user.
   */
  static void write(Path file, String text) {
    Path part = Path.of(file + ".part");
    try {
      Files.writeString(part, text);
      part.toFile().setReadable(true, false);
      Files.move(part, file, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      throw refused(
          Code.FILE_UNWRITABLE,
          "The metrics were not written to %s: %s.".formatted(file, FailureText.of(e, part)),
          "Correct the path or its permissions.",
          e);
    }
  }
}
