package io.clusterrecovery.drill;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;

/** Passes on the lines that would stay on a terminal, without those that are drawn over. */
public final class LastingLines extends OutputStream {
  private final ByteArrayOutputStream line = new ByteArrayOutputStream();
  private final PrintStream log;

  private LastingLines(PrintStream log) {
    this.log = log;
  }

  /**
   * {@return a stream that takes a terminal's output} It is the given one if the drill runs at a
   * terminal.
   */
  public static PrintStream unlessTerminal(PrintStream out) {
    return Boolean.getBoolean("drill.terminal")
        ? out
        : new PrintStream(new LastingLines(out), true, UTF_8);
  }

  @Override
  public void write(int next) {
    if (next != '\n') {
      line.write(next);
      return;
    }
    String text = line.toString(UTF_8);
    int erased = text.lastIndexOf(DrillScreen.ERASE_LINE);
    log.println(erased < 0 ? text : text.substring(erased + DrillScreen.ERASE_LINE.length()));
    line.reset();
  }
}
