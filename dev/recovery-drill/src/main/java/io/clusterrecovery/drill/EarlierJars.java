package io.clusterrecovery.drill;

import io.clusterrecovery.internal.shared.plan.TaskSubject;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import java.util.zip.ZipFile;

/** Reads the folder of {@code --begun-by}, which has the jars of an earlier release. */
final class EarlierJars {
  /** The name that {@link RecoveryProcess} has in releases without a module for the drill. */
  private static final String FIRST_PROCESS = "io.clusterrecovery.examples.RecoveryProcess";

  private EarlierJars() {}

  /**
   * {@return the name of the class that runs a recovery}
   *
   * @throws IllegalArgumentException if no jar has one
   */
  static String findProcess(Path folder) {
    return Stream.of(RecoveryProcess.class.getName(), FIRST_PROCESS)
        .filter(name -> haveClass(folder, name))
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "--begun-by: no jar in %s has a drill. Give the folder that 'bin/released-jars RELEASE' prints"
                    .formatted(folder)));
  }

  static boolean haveTaskSubjects(Path folder) {
    return haveClass(folder, "io.clusterrecovery.internal.shared.TaskSubject")
        || haveClass(folder, TaskSubject.class.getName());
  }

  private static boolean haveClass(Path folder, String name) {
    File[] jars = folder.toFile().listFiles((in, file) -> file.endsWith(".jar"));
    return jars != null
        && Stream.of(jars).anyMatch(jar -> hasEntry(jar, name.replace('.', '/') + ".class"));
  }

  private static boolean hasEntry(File jar, String entry) {
    try (ZipFile zip = new ZipFile(jar)) {
      return zip.getEntry(entry) != null;
    } catch (IOException e) {
      throw new IllegalArgumentException(
          "--begun-by: cannot read %s: %s".formatted(jar, e.getMessage()), e);
    }
  }
}
