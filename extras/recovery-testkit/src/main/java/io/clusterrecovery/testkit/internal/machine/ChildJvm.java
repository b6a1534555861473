package io.clusterrecovery.testkit.internal.machine;

import java.nio.file.Path;
import java.util.List;

/** A second JVM for a test, with the Java and the class path of this one. */
public final class ChildJvm {
  private ChildJvm() {}

  /**
   * {@return its builder} The arguments are options of the JVM, then the program and its own
   * arguments.
   */
  public static ProcessBuilder of(String... arguments) {
    ProcessBuilder java =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-cp",
            System.getProperty("java.class.path"));
    java.command().addAll(List.of(arguments));
    return java;
  }
}
