package io.clusterrecovery.cli;

import io.clusterrecovery.Printable;
import java.io.IOException;
import java.io.Writer;

/** Escapes control characters other than line ends and tabs, and passes the text on. */
final class EscapingWriter extends Writer {
  private final Writer to;

  EscapingWriter(Writer to) {
    this.to = to;
  }

  @Override
  public void write(char[] text, int offset, int length) throws IOException {
    to.write(Printable.lines(new String(text, offset, length)));
  }

  @Override
  public void flush() throws IOException {
    to.flush();
  }

  /** Leaves the terminal open. */
  @Override
  public void close() throws IOException {
    flush();
  }
}
