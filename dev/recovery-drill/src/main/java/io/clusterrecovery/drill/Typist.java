package io.clusterrecovery.drill;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.internal.shared.text.Wrapped;
import java.io.IOException;
import java.io.PrintStream;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Types commands in front of the drill's user, and answers each question with yes.
 *
 * @param home the working folder and home of the commands
 */
record Typist(Path home, DrillScreen screen) {
  private static final Pattern QUESTION = Pattern.compile(".*Type yes to [^:]*: ");
  private static final int WIDTH = 78;

  /** A command that has ended, with the lines that it has left on the screen. */
  record Typed(int status, String text) {}

  /**
   * Runs a command to its end.
   *
   * @param parts the command in pieces, between which its line may be broken
   * @param beforeAnswer gets each question while the command waits
   */
  Typed type(List<String> parts, Consumer<String> beforeAnswer) {
    screen.tell("\n" + String.join(" \\\n", Wrapped.lines("$ ", parts, "    ", WIDTH)));
    try {
      Process process =
          OperatorShell.of("exec " + String.join(" ", parts), home, "-Duser.home=" + home).start();
      try {
        String text = follow(process, beforeAnswer);
        return new Typed(process.waitFor(), text);
      } finally {
        process.destroy();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted", e);
    }
  }

  private String follow(Process process, Consumer<String> beforeAnswer) throws IOException {
    Reader output = process.inputReader(UTF_8);
    PrintStream keys = new PrintStream(process.getOutputStream(), true, UTF_8);
    StringBuilder text = new StringBuilder();
    StringBuilder line = new StringBuilder();
    for (int c = output.read(); c >= 0; c = output.read()) {
      if (c == '\n') {
        keep(line, text);
        continue;
      }
      line.append((char) c);
      if (line.indexOf(DrillScreen.ERASE_LINE) >= 0) {
        line.setLength(0);
      } else if (c == ' ' && QUESTION.matcher(line).matches()) {
        screen.draw("");
        beforeAnswer.accept(line.toString());
        keep(line.append("yes"), text);
        keys.println("yes");
      } else if (!output.ready() && line.length() <= WIDTH + 1) {
        screen.draw(line.toString());
      }
    }
    return text.toString();
  }

  private void keep(StringBuilder line, StringBuilder text) {
    if (!line.toString().startsWith("Picked up JAVA_TOOL_OPTIONS")) {
      screen.tell(line.toString());
      text.append(line).append('\n');
    }
    line.setLength(0);
  }
}
