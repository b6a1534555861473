package io.clusterrecovery.cli.prompt;

import io.clusterrecovery.Printable;
import io.clusterrecovery.internal.shared.files.EditedText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import jdk.jshell.EvalException;
import jdk.jshell.JShell;
import jdk.jshell.JShellException;
import jdk.jshell.Snippet;
import jdk.jshell.SnippetEvent;
import jdk.jshell.SourceCodeAnalysis.Completeness;
import jdk.jshell.spi.ExecutionEnv;
import org.jspecify.annotations.Nullable;

/** Notices the lines of a script that throw or do not compile. JShell itself only prints them. */
final class ScriptFailures {
  /** JShell makes its execution by name, so the listener cannot be an argument. */
  private static volatile @Nullable Consumer<String> listener;

  private ScriptFailures() {}

  /** Gives each failure to the listener, before JShell prints it. */
  static void reportTo(Consumer<String> wanted) {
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

  /** Watches a JShell that is starting, also the one after a {@code /reset}. */
  static void watch(ExecutionEnv environment) {
    Consumer<String> report = listener;
    if (report != null) {
      JShell shell = JShellInternals.shellOf(environment);
      shell.onSnippetEvent(event -> failure(shell, event).map(Printable::lines).ifPresent(report));
    }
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
