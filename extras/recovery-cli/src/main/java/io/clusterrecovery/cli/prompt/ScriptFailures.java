package io.clusterrecovery.cli.prompt;

import io.clusterrecovery.Printable;
import io.clusterrecovery.Report;
import io.clusterrecovery.internal.shared.files.EditedText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;
import java.util.stream.Collectors;
import jdk.jshell.EvalException;
import jdk.jshell.JShell;
import jdk.jshell.JShellException;
import jdk.jshell.Snippet;
import jdk.jshell.SnippetEvent;
import jdk.jshell.SourceCodeAnalysis.Completeness;
import jdk.jshell.spi.ExecutionEnv;

/**
 * Notices the lines of a script that throw, do not compile, or give the report of a failed run.
 * JShell itself only prints them.
 */
final class ScriptFailures {
  static final int FAILED = 1;

  /**
   * One such line.
   *
   * @param inFile whether JShell has it from a file, and not from its input
   */
  record Failure(String text, int exitStatus, boolean inFile) {}

  /** JShell makes its execution by name, so the listener cannot be an argument. */
  private static volatile Consumer<Failure> listener = _ -> {};

  private ScriptFailures() {}

  /** Gives each failure to the listener, before JShell prints it. */
  static void reportTo(Consumer<Failure> wanted) {
    listener = wanted;
  }

  /** Throws for a statement that is open at the end of a file, which JShell would drop silently. */
  static void requireClosed(Path script) throws IOException {
    List<String> lines = EditedText.decode(Files.readAllBytes(script)).lines().toList();
    int begin = 0;
    try (JShell parser = JShell.builder().executionEngine("local").build()) {
      // JShellTool.getInput joins lines in the same way.
      for (int end = 1; end <= lines.size(); end++) {
        String source = String.join("\n", lines.subList(begin, end));
        Completeness state = parser.sourceCodeAnalysis().analyzeCompletion(source).completeness();
        if (source.matches("/[^/*].*") || state.isComplete() || state == Completeness.EMPTY) {
          begin = end;
        }
      }
    }
    if (begin < lines.size()) {
      throw new IOException("the statement in line %s is never closed".formatted(begin + 1));
    }
  }

  /**
   * Watches a JShell that is starting, also the one after a {@code /reset}.
   *
   * @return takes each report that a line gives
   */
  static Consumer<Report> watch(ExecutionEnv environment) {
    ObjIntConsumer<String> tell =
        (text, status) ->
            listener.accept(
                new Failure(
                    Printable.lines(text),
                    status,
                    JShellInternals.findConsole(environment).isEmpty()));
    JShell shell = JShellInternals.shellOf(environment);
    shell.onSnippetEvent(
        event -> failure(shell, event).ifPresent(text -> tell.accept(text, FAILED)));
    return report -> {
      if (report.failure() != null) {
        tell.accept(report.summary(), report.exitStatus());
      }
    };
  }

  private static Optional<String> failure(JShell shell, SnippetEvent event) {
    JShellException thrown = event.exception();
    if (thrown != null) {
      String type = thrown instanceof EvalException own ? own.getExceptionClassName() + ": " : "";
      return Optional.of(type + thrown.getMessage());
    }
    if (event.status() == Snippet.Status.REJECTED) {
      return Optional.of(
          shell
              .diagnostics(event.snippet())
              .map(found -> found.getMessage(Locale.ROOT))
              .collect(Collectors.joining("\n")));
    }
    return Optional.empty();
  }
}
