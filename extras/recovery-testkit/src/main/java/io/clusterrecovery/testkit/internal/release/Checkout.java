package io.clusterrecovery.testkit.internal.release;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** The files of this project, for its own tests. A test runs in the folder of its module. */
public final class Checkout {
  private Checkout() {}

  /** {@return a file or folder, by its path from the top of the project} */
  public static Path file(String path) {
    for (Path each = Path.of("").toAbsolutePath(); each != null; each = each.getParent()) {
      if (Files.isDirectory(each.resolve("recovery-api"))) {
        return each.resolve(path);
      }
    }
    throw new IllegalStateException("the working folder is not inside a checkout of the SDK");
  }

  /** {@return the folder of a module, such as {@code site}} */
  public static Path module(String name) {
    return Stream.of("", "extras/", "dev/")
        .map(group -> file(group + "recovery-" + name))
        .filter(folder -> Files.exists(folder.resolve("pom.xml")))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("there is no module " + name));
  }
}
