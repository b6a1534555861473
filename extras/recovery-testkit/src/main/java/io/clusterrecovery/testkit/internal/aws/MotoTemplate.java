package io.clusterrecovery.testkit.internal.aws;

import io.clusterrecovery.internal.shared.files.Resources;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * A process that has loaded moto, which takes seconds, and makes copies of itself, each of them a
 * moto server as if newly started. One is kept for each installation until this JVM ends.
 */
final class MotoTemplate {
  private static final int START_LIMIT_SECONDS = 300;
  private static final Map<Path, MotoTemplate> KEPT = new HashMap<>();

  private final Process process;

  private MotoTemplate(Process process) {
    this.process = process;
  }

  /** Makes a copy that logs there, and returns its port and its process id with a space between. */
  static synchronized String copy(Path python, Path log) throws IOException {
    MotoTemplate kept = KEPT.get(python);
    if (kept == null || !kept.process.isAlive()) {
      kept = started(python, log);
      KEPT.put(python, kept);
    }
    return kept.copy(log);
  }

  private static MotoTemplate started(Path python, Path log) throws IOException {
    ProcessBuilder command =
        new ProcessBuilder(
            python.toString(),
            "-c",
            Resources.text(MotoTemplate.class, "/io/clusterrecovery/testkit/moto.py"));
    command.redirectError(ProcessBuilder.Redirect.appendTo(log.toFile()));
    return new MotoTemplate(command.start());
  }

  private String copy(Path log) throws IOException {
    Writer requests = process.outputWriter(StandardCharsets.UTF_8);
    requests.write(log.toAbsolutePath() + "\n");
    requests.flush();
    CompletableFuture<@Nullable String> line = CompletableFuture.supplyAsync(this::line);
    try {
      String answer = line.get(START_LIMIT_SECONDS, TimeUnit.SECONDS);
      if (answer != null) {
        return answer;
      }
      throw new IllegalStateException("moto ended as it started; see " + log);
    } catch (InterruptedException e) {
      process.destroyForcibly();
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while moto started", e);
    } catch (ExecutionException | TimeoutException e) {
      process.destroyForcibly();
      throw new IllegalStateException("moto did not start; see " + log, e);
    }
  }

  private @Nullable String line() {
    try {
      BufferedReader answers = process.inputReader(StandardCharsets.UTF_8);
      return answers.readLine();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
