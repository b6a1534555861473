package io.clusterrecovery.testkit.queue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A module with tests, as Maven has left it. */
record BuiltModule(Path folder) {
  static List<BuiltModule> in(Path root) throws IOException {
    List<Path> folders = new ArrayList<>(list(root));
    for (String group : List.of("extras", "dev")) {
      if (Files.isDirectory(root.resolve(group))) {
        folders.addAll(list(root.resolve(group)));
      }
    }
    return folders.stream()
        .filter(folder -> Files.exists(folder.resolve("pom.xml")))
        .filter(folder -> Files.isDirectory(folder.resolve("src/test/java")))
        .map(BuiltModule::new)
        .toList();
  }

  String name() {
    return folder.getFileName().toString();
  }

  /** Whether it is one of the project's own tools and checks. */
  boolean isTool() {
    return folder.endsWith(Path.of("dev", name()));
  }

  List<String> testClassNames() throws IOException {
    Path sources = folder.resolve("src/test/java");
    try (Stream<Path> files = Files.walk(sources)) {
      return files
          .map(file -> sources.relativize(file).toString())
          .filter(file -> file.endsWith("IT.java") || file.endsWith("Test.java"))
          .sorted()
          .map(file -> file.replaceFirst("\\.java$", "").replace('/', '.'))
          .toList();
    }
  }

  /** The text of a test class, or of the class around it. */
  String source(String className) {
    String file = className.replaceFirst("\\$.*", "").replace('.', '/') + ".java";
    try {
      return Files.readString(folder.resolve("src/test/java").resolve(file));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Where its tests find classes. */
  String classPath() throws IOException {
    Path target = folder.resolve("target");
    Path others = target.resolve("test-classpath");
    if (!Files.exists(others)) {
      throw new IllegalStateException(name() + " is not built: bin/test does that");
    }
    return target.resolve("test-classes")
        + ":"
        + target.resolve("classes")
        + ":"
        + Files.readString(others).strip();
  }

  private static List<Path> list(Path folder) throws IOException {
    try (Stream<Path> entries = Files.list(folder)) {
      return entries.sorted().toList();
    }
  }
}
