package io.clusterrecovery.internal.shared.text;

import java.util.List;
import java.util.stream.Collectors;

/** The one place where arguments become a line for a shell. */
public final class Quoting {
  private Quoting() {}

  public static String line(List<String> arguments) {
    return arguments.stream().map(Quoting::quoted).collect(Collectors.joining(" "));
  }

  /** Inside single quotes a shell changes nothing, and only a single quote ends them. */
  public static String quoted(String argument) {
    return "'" + argument.replace("'", "'\\''") + "'";
  }

  /** {@return the argument for a command that people read: in quotes only if it needs them} */
  public static String ifNeeded(String argument) {
    return argument.matches("[\\w@%+=:,./-]+") ? argument : quoted(argument);
  }
}
