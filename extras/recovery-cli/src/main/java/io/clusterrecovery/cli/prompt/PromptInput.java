package io.clusterrecovery.cli.prompt;

import io.clusterrecovery.internal.shared.threads.Questions;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import jdk.jshell.spi.ExecutionEnv;

/**
 * The standard input of the code at the prompt. It takes one line at a time, and leaves the rest to
 * JShell.
 */
final class PromptInput extends InputStream {
  private final ExecutionEnv environment;
  private final boolean terminal;
  private final InputStream standardInput = System.in;
  private ByteArrayInputStream line = new ByteArrayInputStream(new byte[0]);

  PromptInput(ExecutionEnv environment, boolean terminal) {
    this.terminal = terminal;
    this.environment = environment;
  }

  /**
   * Becomes {@code System.in}, and returns the action that ends this. JShell's {@code
   * ConsoleIOContext} uses the terminal only if it finds the original stream there.
   */
  Runnable install() {
    System.setIn(this);
    return () -> System.setIn(standardInput);
  }

  @Override
  public synchronized int read() throws IOException {
    return fill().read();
  }

  @Override
  public synchronized int read(byte[] into, int offset, int length) throws IOException {
    return length == 0 ? 0 : fill().read(into, offset, length);
  }

  private InputStream fill() throws IOException {
    if (line.available() == 0) {
      line =
          new ByteArrayInputStream(
              JShellInternals.findConsole(environment).isPresent()
                  ? readFromConsole()
                  : readForFile());
    }
    return line;
  }

  private byte[] readFromConsole() throws IOException {
    try {
      return readLine(environment.userIn());
    } catch (RuntimeException e) {
      // JShell's line editor reports Ctrl-D and the end of a pipe in this way.
      if (e.getClass().getSimpleName().equals("EndOfFileException")) {
        return new byte[0];
      }
      throw e;
    }
  }

  /** JShell itself gives the code of a file no input. */
  private byte[] readForFile() throws IOException {
    try {
      return Questions.ask(() -> {
        try {
          return readLine(standardInput);
        } catch (IOException e) {
          throw new UncheckedIOException(e);
        }
      });
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("the input was interrupted", e);
    }
  }

  /** JShell's {@code readUserInput} gives signed bytes, so only -1 is the end. */
  private byte[] readLine(InputStream from) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    for (int next = from.read(); next != -1; next = from.read()) {
      // An Enter that was typed ahead, with the terminal still in raw mode, is a carriage return.
      boolean ends = next == '\n' || (terminal && next == '\r');
      bytes.write(ends ? '\n' : next);
      if (ends) {
        break;
      }
    }
    return bytes.toByteArray();
  }
}
