package io.clusterrecovery.drill;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A launcher's answer to {@code dev/launch}: to end, or to become a JVM.
 *
 * @param jvm the command line of that JVM up to its main class; empty to end
 */
public record Launch(Exit exit, List<String> jvm) {
  /** The checkout. */
  public static final Path ROOT = Path.of(System.getProperty("launch.root", "."));

  /** The JVM of a tool that boots no lab. */
  public static final Path JAVA = Path.of(System.getProperty("java.home"), "bin", "java");

  /** The JVM with a network namespace of its own, which a lab needs. */
  public static final Path LAB_JAVA = ROOT.resolve("extras/recovery-testkit/jvm/bin/java");

  /** Copies the list. */
  public Launch {
    jvm = List.copyOf(jvm);
  }

  public static Launch ending(Exit exit) {
    return new Launch(exit, List.of());
  }

  public static Launch of(Path java, List<String> options, String classPath, String mainClass) {
    List<String> jvm = new ArrayList<>(List.of(java.toString()));
    jvm.addAll(options);
    jvm.addAll(List.of("-cp", classPath, mainClass));
    return new Launch(Exit.HELD, jvm);
  }

  /** {@return the command line of {@code bin/lab-install} with these options} */
  public static List<String> labInstall(List<String> options) {
    return Stream.concat(Stream.of(ROOT.resolve("bin/lab-install").toString()), options.stream())
        .toList();
  }

  /** Runs a command on this terminal, and tells whether it has succeeded. */
  public static boolean run(List<String> command) {
    try {
      return new ProcessBuilder(command).inheritIO().start().waitFor() == 0;
    } catch (IOException e) {
      System.err.println(e.getMessage());
      return false;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** Writes the JVM down for {@code dev/launch}, and ends this one. */
  public void handOver() {
    try {
      Files.writeString(Path.of(System.getProperty("launch.next")), String.join("\0", jvm));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    System.exit(exit.status());
  }
}
