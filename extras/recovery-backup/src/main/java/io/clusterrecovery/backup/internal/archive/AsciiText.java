package io.clusterrecovery.backup.internal.archive;

import static io.clusterrecovery.internal.shared.failure.Refusals.refused;

import io.clusterrecovery.Code;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.internal.shared.files.EditedText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Reads files that hold keys or signatures, which people copy and save with editors. */
public final class AsciiText {
  /** No such file is longer. */
  public static final int LIMIT = 64 << 10;

  private AsciiText() {}

  /** {@return the lines that are not blank} */
  public static List<String> lines(byte[] bytes) {
    return EditedText.decode(bytes)
        .lines()
        .map(String::strip)
        .filter(line -> !line.isEmpty())
        .toList();
  }

  /**
   * {@return the lines of a key's file}
   *
   * @param what such as "The signing key"
   */
  public static List<String> read(String what, Path file) {
    try (InputStream in = Files.newInputStream(file)) {
      return lines(in.readNBytes(LIMIT));
    } catch (IOException e) {
      throw refused(
          Code.FILE_UNREADABLE,
          "%s %s cannot be read: %s.".formatted(what, file, FailureText.of(e, file)),
          "Correct the path or its permissions.",
          e);
    }
  }
}
