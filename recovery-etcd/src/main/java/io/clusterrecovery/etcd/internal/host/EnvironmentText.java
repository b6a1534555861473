package io.clusterrecovery.etcd.internal.host;

import io.clusterrecovery.internal.shared.files.EditedText;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Variables as systemd's environment files and its {@code show} write them. */
public final class EnvironmentText {
  private static final Pattern WORD = Pattern.compile("\"(?:[^\"\\\\]|\\\\.)*\"|[^ ]+");
  private static final Pattern NAME = Pattern.compile("[A-Za-z_][A-Za-z0-9_]*");

  private EnvironmentText() {}

  /**
   * Adds the variables of an environment file; later ones win. Quotes may span lines, and a
   * backslash at the end of a line continues it (systemd, {@code parse_env_file_internal}).
   */
  public static void addLines(String text, Map<String, String> to) {
    String file = EditedText.decode(text.getBytes(StandardCharsets.UTF_8)).replace("\r\n", "\n");
    int at = 0;
    while (at < file.length()) {
      if (Character.isWhitespace(file.charAt(at))) {
        at++;
        continue;
      }
      int end = lineEnd(file, at);
      int equals = file.indexOf('=', at);
      if ("#;".indexOf(file.charAt(at)) >= 0 || equals < 0 || equals > end) {
        at = end;
        continue;
      }
      StringBuilder value = new StringBuilder();
      String name = file.substring(at, equals).strip();
      at = addValue(file, equals + 1, value);
      if (NAME.matcher(name).matches()) {
        to.put(name, value.toString());
      }
    }
  }

  /** Adds variables in one line, separated by spaces; one with a space in it is quoted whole. */
  public static void addWords(String text, Map<String, String> to) {
    Matcher words = WORD.matcher(text);
    while (words.find()) {
      String word = words.group();
      String assignment =
          word.startsWith("\"") && word.length() > 1
              ? word.substring(1, word.length() - 1).replaceAll("\\\\(.)", "$1")
              : word;
      add(assignment, to);
    }
  }

  static void add(String assignment, Map<String, String> to) {
    int equals = assignment.indexOf('=');
    if (equals > 0) {
      to.put(assignment.substring(0, equals), assignment.substring(equals + 1));
    }
  }

  /**
   * Adds the value that begins there, and returns where it ends. Quotes count only where a word of
   * the value begins; blanks at either end do not belong to the value.
   */
  private static int addValue(String file, int from, StringBuilder value) {
    boolean begins = true;
    char quote = 0;
    int kept = 0;
    int at = from;
    for (; at < file.length() && (quote != 0 || file.charAt(at) != '\n'); at++) {
      char c = file.charAt(at);
      boolean blank = quote == 0 && Character.isWhitespace(c);
      if (c == '\\' && quote != '\'' && at + 1 < file.length()) {
        at++;
        value.append(escaped(file.charAt(at), quote != 0));
        begins = false;
      } else if (quote != 0 && c == quote) {
        quote = 0;
        begins = true;
      } else if (quote == 0 && begins && (c == '"' || c == '\'')) {
        quote = c;
      } else if (!blank || !begins) {
        value.append(c);
        begins = quote != 0;
      }
      kept = blank ? kept : value.length();
    }
    value.setLength(kept);
    return at;
  }

  private static String escaped(char c, boolean quoted) {
    if (c == '\n') {
      return "";
    }
    return quoted && "\"\\`$".indexOf(c) < 0 ? "\\" + c : String.valueOf(c);
  }

  private static int lineEnd(String file, int from) {
    int end = file.indexOf('\n', from);
    return end < 0 ? file.length() : end;
  }
}
