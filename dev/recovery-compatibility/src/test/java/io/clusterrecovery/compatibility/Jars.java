package io.clusterrecovery.compatibility;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Classes as a jar. */
final class Jars {
  private Jars() {}

  static Path of(Path classes, Path into) throws IOException {
    Path jar = into.resolve("classes.jar");
    try (Stream<Path> walk = Files.walk(classes);
        OutputStream out = Files.newOutputStream(jar);
        ZipOutputStream zip = new ZipOutputStream(out)) {
      List<Path> files = walk.filter(file -> file.toString().endsWith(".class")).toList();
      for (Path file : files) {
        zip.putNextEntry(new ZipEntry(classes.relativize(file).toString().replace('\\', '/')));
        Files.copy(file, zip);
      }
    }
    return jar;
  }
}
