package io.clusterrecovery.testkit.queue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** Runs test classes, each batch in a JVM of its own, which ends with this one. */
final class Forks implements AutoCloseable {
  /** A JVM that is told to end takes its lab down first. */
  private static final Duration END_LIMIT = Duration.ofMinutes(2);

  private static final Duration DUMP_LIMIT = Duration.ofSeconds(10);

  private final Path jvm;
  private final Duration limit;
  private final Set<Process> running = ConcurrentHashMap.newKeySet();
  private boolean closed;

  /**
   * Takes what all classes have in common.
   *
   * @param jvm starts the classes that need the lab
   * @param limit a batch that takes longer has failed
   */
  Forks(Path jvm, Duration limit) {
    this.jvm = jvm;
    this.limit = limit;
  }

  /** {@return whether there were tests, and all of them held} */
  boolean run(Batch each, List<String> excludedTags, Path output)
      throws IOException, InterruptedException {
    List<String> command = command(each, excludedTags);
    if (each.kind() != Batch.Kind.WHOLE) {
      Files.deleteIfExists(Times.reportOf(each));
      command.add("--reports-dir=" + Times.reportOf(each).getParent());
    }
    Process process;
    synchronized (this) {
      if (closed) {
        return false;
      }
      process = start(command, each.module().folder(), output);
      running.add(process);
    }
    try {
      if (process.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS)) {
        return process.exitValue() == 0;
      }
      // Says in the output where each thread stands.
      new ProcessBuilder("sh", "-c", "kill -QUIT " + process.pid())
          .start()
          .waitFor(DUMP_LIMIT.toMillis(), TimeUnit.MILLISECONDS);
      end(process);
      Files.writeString(
          output,
          "\nIt was ended since it took over " + limit.toSeconds() + " seconds.\n",
          StandardOpenOption.APPEND);
      return false;
    } finally {
      running.remove(process);
    }
  }

  synchronized boolean isClosed() {
    return closed;
  }

  private List<String> command(Batch each, List<String> excludedTags) throws IOException {
    List<String> command = new ArrayList<>();
    if (each.needsLab()) {
      command.add(jvm.toString());
      // Verifying bytecode takes a fifth of a short JVM's time, and the unit tests do that already.
      command.addAll(List.of("-XX:+UnlockDiagnosticVMOptions", "-XX:-BytecodeVerificationRemote"));
    } else {
      command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
      command.add("-ea");
    }
    if (!each.computes()) {
      command.add("-XX:TieredStopAtLevel=1");
    }
    command.addAll(List.of("-XX:+UseSerialGC", "-XX:+EnableDynamicAgentLoading"));
    command.add("-DallRounds=" + (each.kind() == Batch.Kind.WHOLE));
    command.add("-Dbasedir=" + each.module().folder());
    command.addAll(List.of("-cp", each.module().classPath() + ":" + console()));
    command.addAll(List.of("org.junit.platform.console.ConsoleLauncher", "execute"));
    command.addAll(List.of("--disable-banner", "--disable-ansi-colors", "--details=testfeed"));
    command.add("--fail-if-no-tests");
    excludedTags.forEach(tag -> command.add("--exclude-tag=" + tag));
    each.classes().forEach(type -> command.add("--select-class=" + type.name()));
    return command;
  }

  private static Process start(List<String> command, Path folder, Path output) throws IOException {
    return new ProcessBuilder(command)
        .directory(folder.toFile())
        .redirectInput(new File("/dev/null"))
        .redirectErrorStream(true)
        .redirectOutput(output.toFile())
        .start();
  }

  /** JUnit's own launcher, which only this module has among its classes. */
  private static String console() {
    return String.join(
        ":",
        List.of(System.getProperty("java.class.path").split(":", -1)).stream()
            .filter(entry -> entry.matches(".*/(junit-platform|open-test-reporting)-[^/]*\\.jar"))
            .toList());
  }

  /** Ends every JVM that runs, and the lab of each; none is started any more. */
  @Override
  public void close() {
    synchronized (this) {
      closed = true;
    }
    running.forEach(Process::destroy);
    running.forEach(Forks::end);
  }

  private static void end(Process process) {
    process.destroy();
    try {
      if (!process.waitFor(END_LIMIT.toMillis(), TimeUnit.MILLISECONDS)) {
        process.destroyForcibly();
      }
    } catch (InterruptedException e) {
      process.destroyForcibly();
      Thread.currentThread().interrupt();
    }
  }
}
