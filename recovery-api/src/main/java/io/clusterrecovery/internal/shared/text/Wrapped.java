package io.clusterrecovery.internal.shared.text;

import io.clusterrecovery.Printable;
import java.util.ArrayList;
import java.util.List;

/** Text in lines of at most 80 columns, as every terminal has them. */
public final class Wrapped {
  /**
   * Ends a sentence that a command follows. {@link #of} gives the command one line, so that it can
   * be copied.
   */
  public static final String COMMAND = " with this command: ";

  /** The columns of a screen. */
  public static final int WIDTH = 80;

  private Wrapped() {}

  /**
   * {@return the text with what stands before it; further lines begin below the text} A word that
   * is longer than a line stays whole, so that it can be copied. Line ends in the text become
   * blanks; other control characters are escaped.
   *
   * @param before stands on the first line
   */
  public static String of(String before, String text) {
    if (text.contains(COMMAND)) {
      int start = text.indexOf(COMMAND) + COMMAND.length();
      return of(before, text.substring(0, start - 1))
          + "\n"
          + " ".repeat(before.length())
          + Printable.line(text.substring(start));
    }
    List<String> words = List.of(text.strip().split("\\s+", -1));
    return String.join(
        "\n", lines(Printable.line(before), words, " ".repeat(before.length()), WIDTH));
  }

  /** {@return the text after a label, broken only at blanks} Later lines begin with the indent. */
  public static String hanging(String label, String text, String indent) {
    return String.join("\n", lines(label, List.of(text.split(" ", -1)), indent, WIDTH));
  }

  /** Fills lines. A word that is longer than a line stays whole, so that it can be copied. */
  public static List<String> lines(String label, List<String> words, String indent, int width) {
    List<String> lines = new ArrayList<>();
    String prefix = label;
    String line = "";
    for (String raw : words) {
      String word = Printable.line(raw);
      if (!line.isEmpty() && prefix.length() + line.length() + 1 + word.length() > width) {
        lines.add(prefix + line);
        prefix = indent;
        line = "";
      }
      line += line.isEmpty() ? word : " " + word;
    }
    lines.add(prefix + line);
    return lines;
  }
}
