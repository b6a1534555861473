package io.clusterrecovery.cli;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Printable;
import java.io.IOException;
import java.io.PrintWriter;

/** The terminal at which a person reads and answers. */
final class Terminal {
  private Terminal() {}

  /**
   * {@return whether there is one} The start script knows: Java 22 and newer always give a console.
   */
  static boolean isThere() {
    return Boolean.getBoolean("recover.terminal");
  }

  /** {@return whether a person answers with "yes"} */
  static boolean agrees(String question, PrintWriter screen) {
    screen.print(question);
    screen.flush();
    StringBuilder answer = new StringBuilder();
    try {
      for (int c = System.in.read(); c >= 0 && c != '\n'; c = System.in.read()) {
        answer.append((char) c);
      }
    } catch (IOException e) {
      return false;
    }
    return answer.toString().strip().equals("yes");
  }

  /** {@return what a person types unseen; empty if that is nothing} */
  static char[] secret(String question) {
    char[] typed =
        requireNonNull(System.console(), "the console of the terminal")
            .readPassword("%s", Printable.lines(question));
    return typed == null ? new char[0] : typed;
  }
}
