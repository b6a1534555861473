package io.clusterrecovery.ssh.internal.shell;

import io.clusterrecovery.ssh.internal.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The output of one of the SDK's scripts: a mark, lines of name and value, an empty line, bytes.
 *
 * @param values the values by name
 * @param payload the bytes after the empty line
 */
public record Reply(Map<String, String> values, Bytes payload) {
  static final int LONGEST_HEAD = 64 << 10;

  private static final byte[] MARK = "@cluster-recovery@\n".getBytes(StandardCharsets.ISO_8859_1);

  public String get(String name) {
    return values.getOrDefault(name, "");
  }

  public long number(String name) {
    return Long.parseLong(get(name));
  }

  /** {@return the reply in what was printed so far, empty while its head is not complete} */
  public static Optional<Reply> parse(byte[] printed) {
    int head = indexOf(printed, MARK, 0);
    if (head < 0) {
      return Optional.empty();
    }
    Map<String, String> values = new HashMap<>();
    int at = head + MARK.length;
    while (true) {
      int end = indexOf(printed, new byte[] {'\n'}, at);
      if (end < 0) {
        return Optional.empty();
      }
      if (end == at) {
        return Optional.of(
            new Reply(
                Map.copyOf(values),
                new Bytes(Arrays.copyOfRange(printed, end + 1, printed.length))));
      }
      String line = new String(printed, at, end - at, StandardCharsets.UTF_8);
      int equals = line.indexOf('=');
      values.put(line.substring(0, Math.max(0, equals)), line.substring(equals + 1));
      at = end + 1;
    }
  }

  private static int indexOf(byte[] in, byte[] what, int from) {
    for (int i = from; i <= in.length - what.length; i++) {
      if (Arrays.equals(in, i, i + what.length, what, 0, what.length)) {
        return i;
      }
    }
    return -1;
  }
}
