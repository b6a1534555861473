package io.clusterrecovery.drill;

import java.io.PrintStream;

/**
 * Prints how a drill goes on.
 *
 * @param out a terminal, or {@link LastingLines}
 * @param details whether each line stays
 * @param quiet whether nothing is printed
 */
record DrillScreen(PrintStream out, boolean details, boolean quiet) {
  static final String ERASE_LINE = "\r\u001b[K";

  /** Prints a line that stays. */
  void tell(String line) {
    draw("");
    if (!quiet) {
      out.println(line);
    }
  }

  /** Prints a line that the next one replaces, unless details are wanted. */
  void mention(String line) {
    if (details) {
      tell(line);
    } else {
      draw(line);
    }
  }

  /** Replaces the last line of a terminal. A log gets nothing. */
  void draw(String line) {
    if (!quiet) {
      out.print(ERASE_LINE + line);
      out.flush();
    }
  }
}
