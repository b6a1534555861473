package io.clusterrecovery.testkit.internal.machine;

import io.clusterrecovery.internal.shared.threads.DaemonThreads;
import io.clusterrecovery.testkit.LabException;
import io.clusterrecovery.testkit.Ran;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Runs commands on the machine, each with a limit. */
public final class Exec {
  public static final Duration LIMIT = Duration.ofMinutes(5);

  /** A process that a command leaves behind may hold its output open for good. */
  private static final Duration OUTPUT_LIMIT = Duration.ofSeconds(30);

  private Exec() {}

  public static String ok(String... argv) {
    return ok(new byte[0], argv);
  }

  public static String ok(byte[] stdin, String... argv) {
    Ran ran = run(LIMIT, stdin, List.of(argv));
    if (!ran.ok()) {
      throw new LabException(
          String.join(" ", argv) + ": exit status " + ran.exit() + ": " + ran.out().strip());
    }
    return ran.out().strip();
  }

  public static Ran run(Duration limit, byte[] stdin, List<String> argv) {
    try {
      Process process = new ProcessBuilder(argv).redirectErrorStream(true).start();
      CompletableFuture<String> out =
          CompletableFuture.supplyAsync(
              () -> read(process.getInputStream()), DaemonThreads.perTask("lab-exec"));
      CompletableFuture<Void> in =
          CompletableFuture.runAsync(
              () -> write(process.getOutputStream(), stdin), DaemonThreads.perTask("lab-exec"));
      return finish(process, limit, out, in, argv);
    } catch (IOException e) {
      throw new LabException("cannot run " + argv.get(0) + ": " + e.getMessage(), e);
    }
  }

  private static Ran finish(
      Process process,
      Duration limit,
      CompletableFuture<String> out,
      CompletableFuture<Void> in,
      List<String> argv) {
    try {
      if (!process.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS)) {
        throw new LabException(
            "not finished within " + limit.toSeconds() + " s: " + String.join(" ", argv));
      }
      in.cancel(true);
      return new Ran(process.exitValue(), out.get(OUTPUT_LIMIT.toSeconds(), TimeUnit.SECONDS));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new LabException("interrupted while running " + argv.get(0), e);
    } catch (java.util.concurrent.ExecutionException | java.util.concurrent.TimeoutException e) {
      throw new LabException("no output of " + argv.get(0), e);
    } finally {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly();
    }
  }

  private static String read(InputStream from) {
    try (from) {
      return new String(from.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void write(OutputStream to, byte[] bytes) {
    try (to) {
      to.write(bytes);
    } catch (IOException e) {
      // A command that ends without reading all of its input is judged by its exit status.
      throw new UncheckedIOException(e);
    }
  }
}
