package io.clusterrecovery.drill;

import java.io.PrintStream;

/**
 * Prints how a drill goes on.
 *
 * @param terminal whether the last line can be drawn over
 * @param quiet whether nothing is printed
 */
record DrillScreen(PrintStream out, boolean terminal, boolean quiet) {
  static final String ERASE_LINE = "\r\u001b[K";

  /** Prints a line that stays. */
  void tell(String line) {
    draw("");
    if (!quiet) {
      out.println(line);
    }
  }

  /** Prints a line that a log keeps, and that the next one replaces on a terminal. */
  void mention(String line) {
    if (terminal) {
      draw(line);
    } else {
      tell(line);
    }
  }

  /** Replaces the last line of a terminal. A log gets nothing. */
  void draw(String line) {
    if (terminal && !quiet) {
      out.print(ERASE_LINE + line);
      out.flush();
    }
  }
}
