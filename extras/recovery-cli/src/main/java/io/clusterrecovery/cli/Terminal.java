package io.clusterrecovery.cli;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Printable;
import io.clusterrecovery.internal.screen.PlanDialog;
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
    return PlanDialog.readAnswer().filter("yes"::equals).isPresent();
  }

  /** {@return what a person types unseen; empty if that is nothing} */
  static char[] secret(String question) {
    char[] typed =
        requireNonNull(System.console(), "the console of the terminal")
            .readPassword("%s", Printable.lines(question));
    return typed == null ? new char[0] : typed;
  }
}
