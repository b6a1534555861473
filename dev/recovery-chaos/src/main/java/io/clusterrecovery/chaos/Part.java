package io.clusterrecovery.chaos;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** A process that is killed and started again, and ends with this JVM. Thread-safe. */
final class Part {
  private static final Set<Part> STARTED = ConcurrentHashMap.newKeySet();

  static {
    Runtime.getRuntime()
        .addShutdownHook(new Thread(() -> STARTED.forEach(Part::end), "end all processes"));
  }

  private final String name;
  private final List<String> command;
  private final Path log;
  private @Nullable Process process;
  private boolean ended;

  /**
   * Creates it; nothing runs yet.
   *
   * @param log where it prints to, each time at the end
   */
  Part(String name, List<String> command, Path log) {
    this.name = name;
    this.command = List.copyOf(command);
    this.log = log;
  }

  /** {@return a Java program, with the classes of this one} */
  static Part java(String name, Class<?> main, List<String> arguments, Path folder) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    // Each starts many times: no compiler and collector that pay only in long runs.
    command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xshare:auto"));
    command.addAll(List.of("-Xmx256m", "-cp", System.getProperty("java.class.path")));
    command.add(main.getName());
    command.addAll(arguments);
    return new Part(name, command, folder.resolve(name + ".log"));
  }

  /** Starts it unless it runs, or has been ended for good. */
  synchronized void start() {
    if (ended || (process != null && process.isAlive())) {
      return;
    }
    STARTED.add(this);
    try {
      process =
          new ProcessBuilder(command)
              .redirectErrorStream(true)
              .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
              .start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Ends it by SIGKILL, and returns when it is gone. */
  synchronized void kill() {
    if (process != null) {
      process.destroyForcibly().onExit().join();
    }
  }

  /** Kills it for good, also if somebody goes on starting it. */
  synchronized void end() {
    ended = true;
    kill();
    STARTED.remove(this);
  }

  /** {@return whether it has ended by itself, with the exit status 0} */
  synchronized boolean hasSucceeded() {
    return process != null && !process.isAlive() && process.exitValue() == 0;
  }

  @Override
  public String toString() {
    return name;
  }
}
