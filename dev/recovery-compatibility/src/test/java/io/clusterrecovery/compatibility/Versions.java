package io.clusterrecovery.compatibility;

import io.clusterrecovery.testkit.internal.release.Checkout;
import io.clusterrecovery.testkit.internal.release.Release;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** The modules as they were released, and as they are in this build. */
final class Versions {
  /** A module's folder or jar, in this build's class path or among the released jars. */
  private static final String MODULE = ".*/recovery-%s(/target/.*|-[0-9][^/]*\\.jar)";

  private Versions() {}

  /** Takes the place of the released modules in the class path; other libraries are today's. */
  static Version released(Release release, String module) {
    List<Path> jars = release.jars();
    List<Path> libraries =
        classPath().stream().filter(entry -> !isModule(entry, "[a-z0-9-]+")).toList();
    return new Version(
        only(jars, module), Stream.of(jars, libraries).flatMap(List::stream).toList());
  }

  /** The module need not be in the class path, but has to be built before this one. */
  static Version today(String module, Path folder) throws IOException {
    Path classes = Checkout.module(module).resolve("target/classes");
    return new Version(Jars.of(classes, folder), classPath());
  }

  private static Path only(List<Path> entries, String module) {
    List<Path> found = entries.stream().filter(entry -> isModule(entry, module)).toList();
    if (found.size() != 1) {
      throw new IllegalStateException("one recovery-" + module + " is needed, there are " + found);
    }
    return found.get(0);
  }

  private static boolean isModule(Path entry, String module) {
    return entry.toString().replace(File.separatorChar, '/').matches(MODULE.formatted(module));
  }

  /** Folders and jars alone: a module that is only built before this one may be there as a POM. */
  private static List<Path> classPath() {
    String[] entries = System.getProperty("java.class.path").split(File.pathSeparator);
    return Arrays.stream(entries)
        .map(Path::of)
        .filter(entry -> Files.isDirectory(entry) || entry.toString().endsWith(".jar"))
        .filter(Files::exists)
        .toList();
  }
}
