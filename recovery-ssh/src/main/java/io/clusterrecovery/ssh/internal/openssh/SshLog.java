package io.clusterrecovery.ssh.internal.openssh;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.Printable;
import io.clusterrecovery.ssh.internal.QuietClose;
import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.util.List;

/**
 * The standard error of a private connection's ssh. This is a file, so that a line is there as soon
 * as ssh has written it. It stays readable after its folder was removed. Thread-safe.
 */
final class SshLog implements Closeable {
  private static final int MOST_BYTES = 64 << 10;
  private static final int QUOTED_LINES = 5;

  private final RandomAccessFile file;

  SshLog(File path) throws IOException {
    file = new RandomAccessFile(path, "rw");
  }

  /** {@return the position of the next line} */
  synchronized long end() throws IOException {
    return file.length();
  }

  /** {@return the text between two positions, or the end of a long one} */
  synchronized String read(long from, long to) throws IOException {
    byte[] bytes = new byte[(int) Math.min(to - from, MOST_BYTES)];
    file.seek(to - bytes.length);
    file.readFully(bytes);
    return new String(bytes, UTF_8).replace("\r", "");
  }

  /** {@return a sentence with the last lines of ssh} */
  static String quote(String said) {
    List<String> lines =
        said.lines()
            .map(String::strip)
            .filter(line -> !line.matches("|@.*|debug\\d:.*"))
            .map(line -> line.replaceFirst("\\.$", ""))
            .toList();
    return lines.isEmpty()
        ? "ssh gives no reason."
        : "ssh says: %s."
            .formatted(
                Printable.line(
                    String.join(
                        "; ",
                        lines.subList(Math.max(0, lines.size() - QUOTED_LINES), lines.size()))));
  }

  @Override
  public synchronized void close() {
    QuietClose.close(file);
  }
}
