package io.clusterrecovery.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.testkit.internal.release.Release;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The programs that the newest release has shown compile against today's code. */
@Tag("released")
class DocumentedProgramsTest {
  private static final Pattern FRAMEWORK =
      Pattern.compile("recovery-examples/(spring-boot|quarkus)/");

  private final ReleasedManual manual = new ReleasedManual();

  @TempDir Path folder = Path.of("");

  DocumentedProgramsTest() throws IOException, InterruptedException {}

  @Test
  void pages_eachJavaBlock_compiles() throws IOException {
    Map<String, String> sources = new TreeMap<>();
    for (Map.Entry<String, String> page : manual.pages().entrySet()) {
      ManualSources.of(page.getKey(), page.getValue())
          .forEach((name, source) -> sources.put(name + ".java", source));
    }

    assertThat(sources).hasSizeGreaterThan(35);
    assertThat(errors(sources, TodaysModules.classPath())).isEmpty();
  }

  @Test
  void prompt_eachCallOfItsHelp_compiles() throws IOException {
    String source = ManualSources.ofHelp("Help", manual.promptHelp());

    assertThat(source).contains("var cluster = open(", "cluster.lost(", "cluster.recovery();");
    assertThat(errors(Map.of("Help.java", source), TodaysModules.classPath())).isEmpty();
  }

  @Test
  void examples_withoutAFramework_compile() throws IOException {
    Map<String, String> sources = manual.examples();
    sources.keySet().removeIf(FRAMEWORK.asPredicate());

    assertThat(sources).hasSizeGreaterThan(15);
    assertThat(errors(sources, TodaysModules.classPath())).isEmpty();
  }

  /** The frameworks are not in this build, so the release itself gives the errors to expect. */
  @ParameterizedTest
  @ValueSource(strings = {"spring-boot", "quarkus"})
  void examples_ofAFramework_missNothingButThat(String project) throws IOException {
    Map<String, String> sources = manual.examples();
    sources.keySet().removeIf(path -> !path.startsWith("recovery-examples/" + project));
    String released =
        Release.newest().jars().stream()
            .map(Path::toString)
            .collect(Collectors.joining(File.pathSeparator));

    assertThat(sources).isNotEmpty();
    assertThat(errors(sources, TodaysModules.classPath())).isSubsetOf(errors(sources, released));
  }

  @Test
  void errors_callThatIsGoneBesideAMissingFramework_nameBoth() throws IOException {
    String source =
        "import no.such.Bean; class A { @Bean Object a(io.clusterrecovery.Plan plan) { return plan.gone(); } }";

    assertThat(errors(Map.of("A.java", source), TodaysModules.classPath()))
        .anyMatch(error -> error.contains("no.such"))
        .anyMatch(error -> error.contains("method gone()"));
  }

  private List<String> errors(Map<String, String> sources, String classPath) throws IOException {
    List<Path> files = new ArrayList<>();
    for (Map.Entry<String, String> source : sources.entrySet()) {
      Path file = folder.resolve(source.getKey());
      Files.createDirectories(file.getParent());
      files.add(Files.writeString(file, source.getValue()));
    }
    List<String> options =
        List.of(
            "-proc:none",
            "-Xmaxerrs",
            "1000",
            "--should-stop=ifError=FLOW",
            "-cp",
            classPath,
            "-d",
            folder.resolve("classes").toString());
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    DiagnosticCollector<JavaFileObject> told = new DiagnosticCollector<>();
    try (StandardJavaFileManager manager =
        compiler.getStandardFileManager(told, Locale.ROOT, UTF_8)) {
      compiler
          .getTask(null, manager, told, options, null, manager.getJavaFileObjectsFromPaths(files))
          .call();
    }
    return told.getDiagnostics().stream()
        .filter(one -> one.getKind() == Diagnostic.Kind.ERROR)
        .map(Object::toString)
        .toList();
  }
}
