package io.clusterrecovery.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.testkit.internal.release.Checkout;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each public member has Javadoc, as the compiler's own check of comments sees it. */
class JavadocTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "api",
        "ssh",
        "etcd",
        "k8s",
        "aws",
        "site",
        "backup",
        "otel",
        "testkit",
        "testkit-memory"
      })
  void module_whatIsPublic_hasACommentAndItsExceptions(String module, @TempDir Path classes)
      throws IOException {
    assertThat(missing(Checkout.module(module), classes)).isEmpty();
  }

  private static List<String> missing(Path module, Path classes) throws IOException {
    String built =
        module.resolve("target/classes")
            + File.pathSeparator
            + System.getProperty("java.class.path");
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    DiagnosticCollector<JavaFileObject> found = new DiagnosticCollector<>();
    List<String> options =
        List.of(
            "-proc:none",
            "-Xdoclint:missing/protected",
            "-Xmaxwarns",
            "10000",
            "-d",
            classes.toString(),
            "-cp",
            built);
    try (Stream<Path> files = Files.walk(module.resolve("src/main/java"));
        StandardJavaFileManager manager = compiler.getStandardFileManager(null, null, null)) {
      List<Path> java =
          files
              .filter(file -> file.toString().endsWith(".java"))
              .filter(file -> !file.toString().contains("/internal/"))
              .toList();
      assertThat(
              compiler
                  .getTask(
                      null,
                      manager,
                      found,
                      options,
                      null,
                      manager.getJavaFileObjectsFromPaths(java))
                  .call())
          .isTrue();
    }
    return found.getDiagnostics().stream()
        .map(JavadocTest::told)
        .filter(told -> told.contains("no comment") || told.contains("no @throws"))
        .toList();
  }

  private static String told(Diagnostic<? extends JavaFileObject> found) {
    return "%s:%d %s"
        .formatted(
            found.getSource() == null ? "" : found.getSource().getName(),
            found.getLineNumber(),
            found.getMessage(Locale.ENGLISH));
  }
}
