package io.clusterrecovery.cli.prompt;

import io.clusterrecovery.cli.OptionValues;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.jar.JarFile;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import jdk.jshell.JShell;
import jdk.jshell.spi.ExecutionControl;
import jdk.jshell.spi.ExecutionControl.ExecutionControlException;

/**
 * The class path of a session: the SDK, and then the user's jars and folders. JShell alone takes
 * only one of these.
 */
final class PromptClassPath {
  private static final String OPTION = "--class-path";

  /** A {@code /reset} makes a new JShell, which must have the earlier jars too. */
  private final Set<String> own = new LinkedHashSet<>();

  /** Gives a JShell that is starting the SDK, beside the value of its own {@code --class-path}. */
  void setUp(JShell shell, ExecutionControl execution) throws ExecutionControlException {
    List<String> options = compilerOptions(shell);
    int given = options.indexOf(OPTION);
    if (given >= 0) {
      own.add(options.get(given + 1));
    } else {
      options.addAll(List.of(OPTION, ""));
    }
    tellCompiler(shell);
    for (String path : own) {
      execution.addToClasspath(path);
    }
  }

  /**
   * Adds jars and folders to a running JShell, which keeps its variables.
   *
   * @throws IllegalArgumentException if one of them is neither a jar nor a folder
   */
  void add(JShell shell, String paths) {
    List<String> added =
        Stream.of(paths.split(File.pathSeparator, -1)).map(PromptClassPath::requireUsable).toList();
    own.addAll(added);
    tellCompiler(shell);
    added.forEach(shell::addToClasspath);
  }

  /** A damaged jar would keep the compiler from taking any further line. */
  private static String requireUsable(String given) {
    Path path = OptionValues.path(given);
    if (!Files.isDirectory(path)) {
      try {
        new JarFile(path.toFile()).close();
      } catch (IOException e) {
        throw new IllegalArgumentException(given + " is neither a jar nor a folder.", e);
      }
    }
    return path.toString();
  }

  private void tellCompiler(JShell shell) {
    List<String> all =
        new ArrayList<>(List.of(ShellPath.of(System.getProperty("java.class.path"))));
    all.addAll(own);
    List<String> options = compilerOptions(shell);
    options.set(options.indexOf(OPTION) + 1, String.join(File.pathSeparator, all));
  }

  /** JShell's {@code TaskFactory} reads this list for each compilation. */
  @SuppressWarnings("unchecked")
  private static List<String> compilerOptions(JShell shell) {
    return (List<String>) JShellInternals.read(shell, "extraCompilerOptions");
  }

  @Override
  public String toString() {
    return "the SDK" + own.stream().map(", "::concat).collect(Collectors.joining());
  }
}
