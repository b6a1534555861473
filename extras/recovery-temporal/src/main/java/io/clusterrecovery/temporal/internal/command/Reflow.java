package io.clusterrecovery.temporal.internal.command;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Breaks the lines of a text anew, for less room than the 80 columns that it was broken for. */
public final class Reflow {
  /** The columns of a screen. */
  public static final int SCREEN = 80;

  /** A row of a table, with three columns or more. */
  private static final Pattern ROW = Pattern.compile("\\S {2,}\\S.*\\S {2,}\\S");

  /** A line that begins in the middle of a sentence, and has no label. */
  private static final Pattern PROSE = Pattern.compile(" *+[a-z](?!.* {2}).*");

  private Reflow() {}

  /** {@return the text within that width} Tables, and paragraphs that fit, stay as they are. */
  public static String to(int width, String text) {
    List<String> lines = text.lines().toList();
    List<String> fitted = new ArrayList<>();
    int first = 0;
    while (first < lines.size()) {
      int end = first + 1;
      while (end < lines.size() && continues(lines.subList(first, end), lines.get(end))) {
        end++;
      }
      List<String> paragraph = lines.subList(first, end);
      boolean fits =
          paragraph.stream().allMatch(line -> line.length() <= width || ROW.matcher(line).find());
      fitted.addAll(fits ? paragraph : broken(paragraph, width));
      first = end;
    }
    return String.join("\n", fitted);
  }

  /**
   * A line continues a paragraph if it hangs below it or is prose, and its first word had no room
   * above.
   */
  private static boolean continues(List<String> paragraph, String line) {
    String last = paragraph.getLast();
    String word = line.strip().split(" ", 2)[0];
    boolean hangs =
        indent(line) == indent(last)
            ? indent(line) > indent(paragraph.get(0)) || PROSE.matcher(line).matches()
            : paragraph.size() == 1 && indent(line) > indent(last);
    return hangs
        && !word.isEmpty()
        && !word.equals("-")
        && last.length() <= SCREEN
        && last.length() + word.length() >= SCREEN;
  }

  private static List<String> broken(List<String> paragraph, int width) {
    StringBuilder joined = new StringBuilder(paragraph.get(0));
    paragraph.stream().skip(1).forEach(line -> joined.append(' ').append(line.strip()));
    int hang = paragraph.size() > 1 ? indent(paragraph.get(1)) : indent(paragraph.get(0)) + 2;
    List<String> lines = new ArrayList<>();
    String rest = joined.toString();
    while (rest.length() > width) {
      int at = rest.lastIndexOf(' ', width);
      at = at > Math.max(hang, indent(rest)) ? at : rest.indexOf(' ', Math.max(width, hang + 1));
      if (at < 0) {
        break;
      }
      lines.add(rest.substring(0, at).stripTrailing());
      rest = " ".repeat(hang) + rest.substring(at).stripLeading();
    }
    lines.add(rest);
    return lines;
  }

  private static int indent(String line) {
    return line.length() - line.stripLeading().length();
  }
}
