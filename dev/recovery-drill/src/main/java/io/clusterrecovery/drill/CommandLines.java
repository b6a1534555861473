package io.clusterrecovery.drill;

import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/** Reads the command lines of the tools. A wrong one is an {@link IllegalArgumentException}. */
public final class CommandLines {
  private CommandLines() {}

  /** Sets the annotated fields of a command. Of an option that is repeated, the last one counts. */
  public static ParseResult parse(Object command, List<String> arguments) {
    try {
      return new CommandLine(command)
          .setExpandAtFiles(false)
          .setOverwrittenOptionsAllowed(true)
          .setUnmatchedOptionsAllowedAsOptionParameters(false)
          .parseArgs(arguments.toArray(String[]::new));
    } catch (UnmatchedArgumentException e) {
      throw new IllegalArgumentException(
          e.getUnmatched().isEmpty() ? e.getMessage() : "unknown option " + e.getUnmatched().get(0),
          e);
    } catch (ParameterException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }

  /** {@return the value of an option, if it is within these bounds} */
  public static int within(String option, int value, int least, int most) {
    if (value < least || value > most) {
      throw new IllegalArgumentException(
          "%s must be %d to %d, not %d".formatted(option, least, most, value));
    }
    return value;
  }
}
