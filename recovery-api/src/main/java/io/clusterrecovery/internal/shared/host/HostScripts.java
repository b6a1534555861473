package io.clusterrecovery.internal.shared.host;

import io.clusterrecovery.Command;
import io.clusterrecovery.internal.shared.files.Resources;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Loads shell scripts and turns them into commands. A script gets its values as arguments, never as
 * a part of its text, so nothing needs quoting. {@link HostCommands} runs the commands.
 */
public final class HostScripts {
  private static final String NAME = "# script: ";
  private static final Pattern NAMED = Pattern.compile(NAME + "(\\S+)\n\\z");

  private HostScripts() {}

  /** {@return the {@link #text} of a script, with a last line that names its file} */
  public static String load(Class<?> owner, String file) {
    return text(owner, file) + NAME + file + "\n";
  }

  /** {@return the file of a command's script, or of its last part; else the program} */
  public static String nameOf(Command command) {
    return command.arguments().stream()
        .flatMap(word -> NAMED.matcher(word).results())
        .map(found -> found.group(1))
        .findFirst()
        .orElse(command.arguments().get(0));
  }

  /**
   * {@return a {@code .sh} resource in the owner's package} The line ends are LF, also if Git has
   * checked the file out with CRLF, which no shell accepts.
   */
  public static String text(Class<?> owner, String file) {
    return Resources.text(owner, file).replace("\r\n", "\n");
  }

  /** {@return the command that runs a script with {@code sh}, as the login user} */
  public static Command sh(String script, String... arguments) {
    return arguments.length == 0 ? Command.of("sh", "-c", script) : sh(script, List.of(arguments));
  }

  /** {@return the command that runs a script with {@code sh}, as the login user} */
  public static Command sh(String script, List<String> arguments) {
    return command("sh", "sh", script, arguments);
  }

  /** {@return the command that runs a script with {@code bash}, as the login user} */
  public static Command bash(String script, List<String> arguments) {
    return command("bash", "bash", script, arguments);
  }

  /**
   * {@return the command that runs a script with the given shell, as the login user}
   *
   * @param name the script's {@code $0}, which the shell prints before its own error messages
   */
  public static Command command(String shell, String name, String script, List<String> arguments) {
    List<String> all = new ArrayList<>(List.of("-c", script, name));
    all.addAll(arguments);
    return Command.of(shell, all.toArray(String[]::new));
  }
}
