package io.clusterrecovery.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;

/** Made-up types, compiled. */
final class Compiled {
  private static final String HEAD =
      "package made.up; import java.util.*; import org.jspecify.annotations.*; ";
  private static final String ANNOTATIONS =
      Nullable.class.getProtectionDomain().getCodeSource().getLocation().getPath();

  private Compiled() {}

  /** The public type is {@code A}, and in the package {@code made.up} unless the source tells. */
  static Version of(String source, Path folder) {
    try {
      Path classes = Files.createDirectories(folder.resolve("classes"));
      Path java =
          Files.writeString(
              folder.resolve("A.java"), source.startsWith("package ") ? source : HEAD + source);
      String[] arguments = {
        "-proc:none", "-cp", ANNOTATIONS, "-d", classes.toString(), java.toString()
      };
      int status = ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments);
      assertThat(status).as("compiles: " + source).isZero();
      return new Version(Jars.of(classes, folder), List.of());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
