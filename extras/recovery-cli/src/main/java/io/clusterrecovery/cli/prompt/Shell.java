package io.clusterrecovery.cli.prompt;

import io.clusterrecovery.ConsoleProgress;
import io.clusterrecovery.etcd.Snapshot;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import jdk.jshell.tool.JavaShellToolBuilder;

/**
 * A JShell prompt in this very process: what is typed runs where the SDK's classes already are, so
 * there is no second JVM to start and none to fill.
 */
public final class Shell {
  private Shell() {}

  /** Opens the prompt; the arguments are those of jshell. */
  public static void main(String[] arguments) throws Exception {
    LibraryLogs.onlyWarnings();
    Snapshot.removeAbandonedCopies();
    ConsoleProgress.ofEveryRun(System.out, Boolean.getBoolean("recover.terminal"));
    PromptCompletion.comments(Path.of(System.getProperty("recovery.sources", "sources")));
    PromptCompletion.indexAfterFirstAnswer();
    System.exit(run(JavaShellToolBuilder.builder(), List.of(arguments)));
  }

  /** {@return the exit status of a prompt that reads and prints as the tool says} */
  static int run(JavaShellToolBuilder tool, List<String> arguments) throws Exception {
    List<String> all =
        new ArrayList<>(List.of("--execution", PromptExecutionProvider.NAME, "--class-path"));
    all.add(ShellPath.of(System.getProperty("java.class.path")));
    all.addAll(arguments);
    return tool.start(all.toArray(String[]::new));
  }
}
