package io.clusterrecovery.cli.prompt;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ShellPathTest {

  @Test
  void of_jars_leavesOutWhatIsInsideOfClients() {
    assertThat(ShellPath.of("/a/target/classes:/lib/recovery-etcd-1.jar:/lib/netty-common-4.jar"))
        .isEqualTo("/a/target/classes:/lib/recovery-etcd-1.jar");
  }

  @Test
  void of_thisClassPath_isEnoughForTheExamples(@TempDir Path classes) throws Exception {
    String path = ShellPath.of(System.getProperty("java.class.path"));
    List<Path> examples =
        Stream.of(
                "ApproveRequests",
                "CorrectDns",
                "CorrectLoadBalancer",
                "GrowEtcd",
                "ExampleSettings")
            .map(name ->
                Path.of(
                    "../../recovery-examples/src/main/java/io/clusterrecovery/examples",
                    name + ".java"))
            .toList();
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    StringWriter words = new StringWriter();
    List<String> options = List.of("-proc:none", "-d", classes.toString(), "-cp", path);
    try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, null)) {
      JavaCompiler.CompilationTask task =
          compiler.getTask(
              words, files, null, options, null, files.getJavaFileObjectsFromPaths(examples));

      assertThat(task.call()).as(words.toString()).isTrue();
    }
    assertThat(path).doesNotContain("netty", "guava");
  }
}
