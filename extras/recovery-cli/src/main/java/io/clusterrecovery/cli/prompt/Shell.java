package io.clusterrecovery.cli.prompt;

import io.clusterrecovery.ConsoleProgress;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.Printable;
import io.clusterrecovery.aws.AwsHttp;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.internal.shared.files.StandardOutput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import jdk.jshell.tool.JavaShellToolBuilder;

/**
 * A JShell prompt in this very process: what is typed runs where the SDK's classes already are, so
 * there is no second JVM to start and none to fill.
 */
public final class Shell {
  private Shell() {}

  /**
   * Opens the prompt; the arguments are {@code --keep-going}, {@code --fail-fast} and those of
   * jshell.
   */
  public static void main(String[] arguments) throws Exception {
    LibraryLogs.onlyWarnings();
    AwsHttp.installAsDefault();
    Snapshot.removeAbandonedCopies();
    boolean terminal = Boolean.getBoolean("recover.terminal");
    ConsoleProgress.ofEveryRun(System.out, terminal);
    PromptCompletion.comments(Path.of(System.getProperty("recovery.sources", "sources")));
    PromptCompletion.indexAfterFirstAnswer();
    List<String> options = new ArrayList<>(List.of(arguments));
    List<Path> scripts = findScripts(options);
    for (Path script : scripts) {
      try {
        ScriptFailures.requireClosed(script);
      } catch (IOException e) {
        stop(Printable.line(script + ": " + FailureText.of(e, script)), ScriptFailures.FAILED);
      }
    }
    boolean typed = Boolean.getBoolean("recover.typed");
    boolean keepGoing = options.remove("--keep-going");
    boolean failFast = options.remove("--fail-fast");
    AtomicInteger failed = new AtomicInteger();
    ScriptFailures.reportTo(failure -> {
      // A person's typing errors are no failure of the session.
      boolean inScript = !typed || (failure.inFile() && !scripts.isEmpty());
      if (failFast || (inScript && !keepGoing)) {
        stop(failure.text(), failure.exitStatus());
      } else if (inScript) {
        failed.compareAndSet(0, failure.exitStatus());
      }
    });
    options.addAll(0, List.of("--execution", PromptExecutionProvider.NAME));
    int status = JavaShellToolBuilder.builder().start(options.toArray(String[]::new));
    System.exit(
        StandardOutput.check("shell", status == 0 ? failed.get() : status, System.out, System.err));
  }

  /** {@return the files among the arguments, except the values of options} */
  private static List<Path> findScripts(List<String> options) {
    return IntStream.range(0, options.size())
        .filter(i -> i == 0 || !options.get(i - 1).matches("--?(startup|c|.*path)"))
        .mapToObj(i -> Path.of(options.get(i)))
        .filter(Files::isRegularFile)
        .toList();
  }

  /** JShell cannot be told to stop a script. */
  @SuppressWarnings({"SystemOut", "SystemExitOutsideMain"})
  private static void stop(String failure, int status) {
    System.err.println("shell: the script has stopped. " + failure);
    System.exit(status);
  }
}
