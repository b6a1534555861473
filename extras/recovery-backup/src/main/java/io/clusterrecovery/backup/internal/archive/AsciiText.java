package io.clusterrecovery.backup.internal.archive;

import static io.clusterrecovery.internal.shared.failure.Refusals.refused;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.clusterrecovery.Code;
import io.clusterrecovery.FailureText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Reads files that hold keys or signatures, which are ASCII whatever editor has saved them. */
public final class AsciiText {
  /** No such file is longer. */
  public static final int LIMIT = 64 << 10;

  private AsciiText() {}

  /**
   * {@return the lines that are not blank} Byte order marks and the zeros of UTF-16 are dropped.
   */
  public static List<String> lines(byte[] bytes) {
    return new String(bytes, ISO_8859_1)
        .replaceAll("[\\x00\\x80-\\xff]", "")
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
