package io.clusterrecovery.k8s.internal.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.Printable;
import io.clusterrecovery.internal.shared.files.InputLimit;
import io.clusterrecovery.internal.shared.threads.DaemonThreads;
import io.clusterrecovery.k8s.internal.api.PrintableText;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/**
 * One run of a credential plugin. What the plugin says to people goes to this process's standard
 * error at once, since it may ask somebody to log in.
 */
record PluginProcess(List<String> line, Map<String, String> environment, String hint) {
  private static final Duration LIMIT = Duration.ofMinutes(2);

  /**
   * The time for which a process that the plugin has left behind may keep its standard error open.
   */
  private static final Duration LAST_WORDS = Duration.ofSeconds(1);

  private static final int KEPT_WORDS = 8 << 10;

  /**
   * {@return what the plugin prints}
   *
   * @throws IOException if it cannot be started or fails, with its words
   */
  String output() throws IOException {
    ProcessBuilder builder = new ProcessBuilder(line);
    builder.environment().putAll(environment);
    Process process;
    try {
      process = builder.start();
    } catch (IOException e) {
      throw new IOException("it cannot be started" + (hint.isEmpty() ? "" : ": " + hint), e);
    }
    try {
      process.getOutputStream().close();
      CompletableFuture<String> said = inBackground(() -> repeated(process));
      CompletableFuture<String> printed = inBackground(() -> printed(process));
      String output = printed.get(LIMIT.toSeconds(), TimeUnit.SECONDS);
      if (!process.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS)) {
        throw new TimeoutException();
      }
      if (process.exitValue() == 0) {
        return output;
      }
      String words = said.completeOnTimeout("", LAST_WORDS.toSeconds(), TimeUnit.SECONDS).get();
      throw new IOException("exit code " + process.exitValue() + ": " + PrintableText.text(words));
    } catch (TimeoutException e) {
      throw new IOException("it did not end within " + LIMIT.toSeconds() + " s", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("the wait for it was ended", e);
    } catch (ExecutionException e) {
      throw new IOException("its output cannot be read", e);
    } finally {
      process.destroyForcibly();
    }
  }

  private static CompletableFuture<String> inBackground(Supplier<String> work) {
    return CompletableFuture.supplyAsync(work, DaemonThreads.perTask("credential-plugin"));
  }

  private static String printed(Process process) {
    try {
      int most = InputLimit.CREDENTIAL.bytes();
      byte[] printed = process.getInputStream().readNBytes(most + 1);
      if (printed.length > most) {
        throw new IOException("it is larger than %s MiB".formatted(most >> 20));
      }
      return new String(printed, UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String repeated(Process process) {
    StringBuilder words = new StringBuilder();
    try (BufferedReader reader = process.errorReader(UTF_8)) {
      char[] part = new char[KEPT_WORDS];
      for (int count = reader.read(part); count >= 0; count = reader.read(part)) {
        System.err.print(Printable.lines(new String(part, 0, count)));
        words.append(part, 0, Math.min(count, KEPT_WORDS - words.length()));
      }
      return words.toString();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Leaves out arguments and environment, which may hold secrets. */
  @Override
  public String toString() {
    return "plugin " + line.get(0);
  }
}
