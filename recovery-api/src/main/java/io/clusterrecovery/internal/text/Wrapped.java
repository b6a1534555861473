package io.clusterrecovery.internal.text;

import io.clusterrecovery.Printable;

/** Text in lines of at most 80 columns, as every terminal has them. */
public final class Wrapped {
  private static final int WIDTH = 80;

  private Wrapped() {}

  /**
   * {@return the text with what stands before it; further lines begin below the text} A word that
   * is longer than a line stays whole, so that it can be copied. Line ends in the text become
   * blanks; other control characters are escaped.
   *
   * @param before stands on the first line
   */
  public static String of(String before, String text) {
    String indent = " ".repeat(before.length());
    StringBuilder lines = new StringBuilder(Printable.line(before));
    int column = before.length();
    for (String raw : text.strip().split("\\s+", -1)) {
      String word = Printable.line(raw);
      boolean first = column == before.length();
      if (!first && column + 1 + word.length() > WIDTH) {
        lines.append('\n').append(indent);
        column = before.length();
        first = true;
      }
      lines.append(first ? "" : " ").append(word);
      column += (first ? 0 : 1) + word.length();
    }
    return lines.toString();
  }
}
