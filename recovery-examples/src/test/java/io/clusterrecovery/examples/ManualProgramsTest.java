package io.clusterrecovery.examples;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.testkit.internal.release.Checkout;
import io.clusterrecovery.testkit.internal.release.ManualCode;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The Java code of the manual compiles as it stands. {@link ManualProgramsIT} runs it. */
@Tag("rest")
class ManualProgramsTest {
  private static final Pattern DEPENDENCY = Pattern.compile("<artifactId>recovery-(\\w+)<");
  private static final Pattern MODULE_ON_PATH =
      Pattern.compile("recovery-(\\w+)(.target.[\\w-]*classes|-\\d[\\w.-]*\\.jar)$");

  private static final List<String> ALL_MODULES =
      List.of("ssh", "etcd", "k8s", "aws", "site", "backup");

  /** Declares the variables that a page describes in words. */
  private static final String AROUND_STATEMENTS =
      """
      import io.clusterrecovery.*;
      import io.clusterrecovery.aws.*;
      import io.clusterrecovery.backup.*;
      import io.clusterrecovery.etcd.*;
      import io.clusterrecovery.k8s.*;
      import io.clusterrecovery.site.*;
      import io.clusterrecovery.ssh.*;
      import io.etcd.jetcd.*;
      import io.kubernetes.client.openapi.ApiClient;
      import java.net.URI;
      import java.nio.file.Path;
      import java.time.*;
      import java.util.List;
      import java.util.Map;

      class Statements {
        ClusterDescription cluster;
        EtcdCluster etcd;
        ApiClient api;
        AwsClients aws;
        Instant restoredAt;
        RemoteHost survivor;
        RemoteHost newHost;
        QuorumRestorer restorer;
        DnsUpdater dns;
        MemberExpander expander;

        void run() {
      %s
        }
      }
      """;

  @ParameterizedTest
  @CsvSource({
    "restore.md, QuorumRestorer",
    "certificates.md, CsrApprover",
    "dns.md, DnsUpdater",
    "load-balancers.md, LoadBalancerUpdater",
    "growth.md, MemberExpander"
  })
  void operationPage_program_compilesWithTheModulesThatThePageNames(
      String file, String operation, @TempDir Path folder) throws IOException {
    String page = Files.readString(Checkout.file("docs/" + file));
    String program = ManualCode.find("docs/" + file, "void main");
    List<String> modules = DEPENDENCY.matcher(page).results().map(m -> m.group(1)).toList();

    assertThat(program).contains(operation + ".on(", "public static void main(");
    assertThat(errors(program, modules, folder)).isEmpty();
  }

  @Test
  void operationPage_withoutOneOfItsModules_doesNotCompile(@TempDir Path folder)
      throws IOException {
    String program = ManualCode.find("docs/restore.md", "void main");

    assertThat(errors(program, List.of("etcd"), folder)).contains("io.clusterrecovery.ssh");
  }

  @ParameterizedTest
  @CsvSource({
    "backup.md, ClusterBackups",
    "backup-restore.md, backup.restore()",
    "cleaning.md, ClusterCleaner",
    "cleaning.md, ControlPlane",
    "connections.md, EtcdCluster",
    "remedies.md, Remedy whole",
    "service.md, RunbookPlan.fromJson",
    "runs.md, createdAfterRestore",
    "connections.md, etcd.client()",
    "recovery-parts.md, RecoverySite",
    "own-infrastructure.md, ClusterDescription.reader()"
  })
  void page_statements_compile(String file, String text, @TempDir Path folder) throws IOException {
    String program = AROUND_STATEMENTS.formatted(ManualCode.find("docs/" + file, text));

    assertThat(errors(program, ALL_MODULES, folder)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "java.md, OwnOrder",
    "own-infrastructure.md, CloudHosts",
    "own-infrastructure.md, SilenceAlerts",
    "java.md, FiveOperations",
    "remedies.md, ReplaceMaster",
    "remedies.md, ReportHealth",
    "remedies.md, FollowAdvice",
    "platforms/own.md, ServiceEtcd"
  })
  void page_program_compiles(String file, String name, @TempDir Path folder) throws IOException {
    assertThat(errors(ManualCode.find("docs/" + file, name), ALL_MODULES, folder)).isEmpty();
  }

  @Test
  void javadocOverview_hasTheClassesOfTheGuideAndAnExampleThatCompiles(@TempDir Path folder)
      throws IOException {
    String overview = Files.readString(Checkout.file("dev/javadoc-overview.html"));
    List<String> links =
        Pattern.compile("\\| `([A-Z]\\w+)` \\| `([a-z0-9]+)` \\|")
            .matcher(Files.readString(Checkout.file("docs/java.md")))
            .results()
            .map(row -> "{@link io.clusterrecovery.%s.%s}".formatted(row.group(2), row.group(1)))
            .toList();
    String example = overview.split("<pre>\\{@code|}</pre>", -1)[1];

    assertThat(links).hasSizeGreaterThan(5);
    assertThat(overview).contains(links);
    assertThat(errors(AROUND_STATEMENTS.formatted(example), ALL_MODULES, folder)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "etcd, QuorumRestorer",
    "k8s, CsrApprover",
    "aws, DnsUpdater",
    "aws, LoadBalancerUpdater",
    "etcd, MemberExpander"
  })
  void javadoc_ofEachOperation_hasAnExampleThatCompiles(
      String module, String operation, @TempDir Path folder) throws IOException {
    String source =
        Files.readString(
            Checkout.file(
                "recovery-%1$s/src/main/java/io/clusterrecovery/%1$s/%2$s.java"
                    .formatted(module, operation)));
    String example = source.split("<pre>\\{@code|}</pre>", -1)[1].replaceAll("(?m)^ \\*", "");

    assertThat(example).contains(operation + ".on(");
    assertThat(errors(AROUND_STATEMENTS.formatted(example), ALL_MODULES, folder)).isEmpty();
  }

  @Test
  void servicePage_itsProgram_isTheOneThatIsTested() throws IOException {
    assertThat(
            Checkout.file(
                "recovery-examples/src/main/java/io/clusterrecovery/examples/ApprovedRecovery.java"))
        .content()
        .containsIgnoringWhitespaces(ManualCode.find("docs/service.md", "runAccepted"));
  }

  @Test
  void infrastructurePage_itsRunbook_isTheOneThatIsTested() throws IOException {
    assertThat(
            Checkout.file(
                "recovery-examples/src/main/java/io/clusterrecovery/examples/VendorRunbook.java"))
        .content()
        .containsIgnoringWhitespaces(ManualCode.find("docs/own-infrastructure.md", "newMasters()"));
  }

  @Test
  void readme_itsCode_isPartOfTheProgramThatTheLabRuns() throws IOException {
    assertThat(ManualCode.find("docs/java.md", "OwnOrder"))
        .containsIgnoringWhitespaces(ManualCode.blocks("README.md").toArray(String[]::new));
  }

  @ParameterizedTest
  @ValueSource(strings = {"twoMastersLost", "lostQuorum"})
  void testingPage_itsTests_areThoseOfTheConsumerProject(String test) throws IOException {
    assertThat(Checkout.file("recovery-examples/consumer/src/test/java/example/RecoveryTest.java"))
        .content()
        .containsIgnoringWhitespaces(ManualCode.find("docs/testing.md", test));
  }

  @ParameterizedTest
  @CsvSource({"main, LostMasters", "test, LostMastersTest"})
  void javaPage_itsFirstProgram_isThatOfTheConsumerProject(String part, String name)
      throws IOException {
    assertThat(
            Checkout.file(
                "recovery-examples/consumer/src/%s/java/example/%s.java".formatted(part, name)))
        .content()
        .containsIgnoringWhitespaces(ManualCode.find("docs/java.md", "class " + name + " "));
  }

  private static String errors(String program, List<String> modules, Path folder)
      throws IOException {
    String name = program.split("class ", -1)[1].split(" ", -1)[0];
    Path source = Files.writeString(folder.resolve(name + ".java"), program);
    String[] arguments = {
      "-proc:none", "-d", folder.toString(), "-cp", classPath(modules), source.toString()
    };
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    int status = ToolProvider.getSystemJavaCompiler().run(null, null, output, arguments);
    return status == 0 ? "" : "status " + status + ": " + output.toString(UTF_8);
  }

  /** {@return all libraries, and of the SDK only these modules and the API that each brings} */
  private static String classPath(List<String> modules) {
    return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
        .filter(entry -> {
          Matcher own = MODULE_ON_PATH.matcher(entry);
          return !own.find() || own.group(1).equals("api") || modules.contains(own.group(1));
        })
        .collect(joining(File.pathSeparator));
  }
}
