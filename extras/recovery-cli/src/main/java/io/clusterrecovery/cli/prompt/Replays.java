package io.clusterrecovery.cli.prompt;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Code;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.Printable;
import io.clusterrecovery.internal.shared.failure.Refusals;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import jdk.jshell.JShell;
import jdk.jshell.spi.ExecutionEnv;

/**
 * Keeps JShell from running earlier lines again. A replayed {@code plan()} would approve its own
 * run, and any other line can change a host too. The names are those of {@code JShellTool}.
 */
final class Replays {
  private static final String REASON =
      "This prompt replays no lines, because they could change a cluster again.";
  private static final Pattern CLASS_PATH = Pattern.compile("--?c(?:lass(?:-path)?)?[ =]+(\\S+)");

  private Replays() {}

  /** Replaces the two commands that replay a whole session. The session keeps its variables. */
  static void replaceCommands(ExecutionEnv environment, PromptClassPath classPath) {
    JShell shell = JShellInternals.shellOf(environment);
    replace(
        environment,
        "/reload",
        arguments -> REASON + "\nYour variables are unchanged. /reset begins anew.");
    replace(environment, "/env", arguments -> changeClassPath(arguments, shell, classPath));
  }

  /** Throws for a line that JShell repeats for {@code /!}, {@code /3-5} or {@code /-1}. */
  static void requireNewLine() {
    if (StackWalker.getInstance()
        .walk(frames -> frames.anyMatch(frame -> frame.getMethodName().equals("rerunSnippet")))) {
      throw Refusals.refused(
          Code.NOT_CONFIRMED, REASON, "Recall the line with the arrow keys, and press Enter.");
    }
  }

  private static String changeClassPath(String arguments, JShell shell, PromptClassPath classPath) {
    Matcher option = CLASS_PATH.matcher(arguments);
    if (option.matches()) {
      try {
        classPath.add(shell, option.group(1));
      } catch (IllegalArgumentException e) {
        return FailureText.of(e);
      }
    } else if (!arguments.isEmpty()) {
      return REASON + "\nSo /env takes only --class-path PATH. Give other options to /reset.";
    }
    return "Class path: " + classPath;
  }

  /** The action takes the command's arguments, and returns the answer. */
  private static void replace(
      ExecutionEnv environment, String command, UnaryOperator<String> action) {
    Map<?, ?> commands =
        (Map<?, ?>) JShellInternals.read(JShellInternals.toolOf(environment), "commands");
    Function<String, Boolean> run =
        arguments -> {
          action
              .apply(arguments)
              .lines()
              .forEach(line -> environment.userOut().println("|  " + Printable.line(line)));
          return true;
        };
    JShellInternals.write(requireNonNull(commands.get(command), command), "run", run);
  }
}
