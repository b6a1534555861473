package io.clusterrecovery.etcd.internal.setup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.etcd.internal.host.HostInventory;
import io.clusterrecovery.etcd.internal.host.SystemdUnit;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The program that a unit starts and its arguments, read from systemd and written for it. */
public final class ExecStart {
  private static final Pattern STRING = Pattern.compile("\"((?:[^\"\\\\]|\\\\.)*)\"|(\\d+)");

  private ExecStart() {}

  /**
   * {@return the program and its arguments, variables and all} {@code systemctl show} puts words
   * together without quotes; {@code busctl} does not.
   */
  static List<String> of(HostInventory inventory, SystemdUnit unit) {
    return parse(inventory.execStart(unit.name())).orElseGet(unit::shownCommand);
  }

  /** Reads {@code a(sasbttttuii) COMMANDS "PATH" WORDS "WORD"… …}. */
  static Optional<List<String>> parse(String printed) {
    Matcher next = STRING.matcher(printed.replaceFirst("^\\S+ ", ""));
    List<String> words = new ArrayList<>();
    boolean path = next.find() && next.find(next.end());
    if (!path || next.group(1) == null) {
      return Optional.empty();
    }
    words.add(unescaped(next.group(1)));
    int count = next.find() && next.group(2) != null ? Integer.parseInt(next.group(2)) : 0;
    for (int i = 0; i < count && next.find() && next.group(1) != null; i++) {
      if (i > 0) {
        words.add(unescaped(next.group(1)));
      }
    }
    return words.size() == Math.max(count, 1) ? Optional.of(words) : Optional.empty();
  }

  /** {@return the arguments as a unit file has them} */
  public static String written(List<String> arguments) {
    return arguments.stream().map(ExecStart::quoted).collect(Collectors.joining(" "));
  }

  private static String quoted(String word) {
    String escaped =
        word.replace("\\", "\\\\")
            .replace("\"", "\\\"")
            .replace("%", "%%")
            .replace("\n", "\\n")
            .replace("\t", "\\t");
    return word.matches("[\\w/.:@+,=$-]+") ? escaped : "\"" + escaped + "\"";
  }

  /** Bytes of other than ASCII come as three octal digits each (systemd, {@code cescape}). */
  private static String unescaped(String text) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    int next = 0;
    while (next < text.length()) {
      char c = text.charAt(next++);
      if (c != '\\' || next == text.length()) {
        bytes.writeBytes(String.valueOf(c).getBytes(UTF_8));
        continue;
      }
      char escaped = text.charAt(next++);
      if (escaped >= '0' && escaped <= '3' && next + 1 < text.length()) {
        bytes.write(Integer.parseInt(text.substring(next - 1, next + 2), 8));
        next += 2;
      } else {
        bytes.write(
            switch (escaped) {
              case 'n' -> '\n';
              case 't' -> '\t';
              case 'r' -> '\r';
              default -> escaped;
            });
      }
    }
    return bytes.toString(UTF_8);
  }
}
