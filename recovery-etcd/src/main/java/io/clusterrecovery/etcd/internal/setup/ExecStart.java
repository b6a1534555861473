package io.clusterrecovery.etcd.internal.setup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.Command;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.internal.host.SystemdUnit;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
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
  static List<String> of(RemoteHost host, SystemdUnit unit) {
    String printed =
        host.run(
                Command.of(
                    "busctl",
                    "get-property",
                    "org.freedesktop.systemd1",
                    "/org/freedesktop/systemd1/unit/" + label(unit.name()),
                    "org.freedesktop.systemd1.Service",
                    "ExecStart"))
            .wholeOut();
    return parse(printed).orElseGet(() -> shown(unit.execStart()));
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

  /** Reads {@code { path=… ; argv[]=WORDS ; ignore_errors=no ; … }}. */
  static List<String> shown(String execStart) {
    String text = execStart.replaceFirst("^.*?argv\\[\\]=", "").replaceFirst(" ; .*$", "");
    int script = text.indexOf(" -c ");
    List<String> words = Arrays.asList(text.split(" ", script < 0 ? -1 : 3));
    return words.stream().filter(word -> !word.isEmpty()).toList();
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

  private static String label(String unit) {
    String service = unit.endsWith(".service") ? unit : unit + ".service";
    StringBuilder label = new StringBuilder();
    for (byte b : service.getBytes(UTF_8)) {
      char c = (char) (b & 0xff);
      boolean plain = c < 128 && Character.isLetterOrDigit(c);
      boolean first = label.isEmpty() && Character.isDigit(c);
      label.append(plain && !first ? String.valueOf(c) : "_%02x".formatted((int) c));
    }
    return label.toString();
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
