package io.clusterrecovery.bench;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.clusterrecovery.testkit.internal.release.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The rules that keep the modules apart. */
class ModulesTest {
  private static final String BASE = "io.clusterrecovery";
  private static final List<String> TOOLS =
      List.of(BASE + ".testkit..", BASE + ".examples..", BASE + ".drill..", BASE + ".bench..");
  private static final List<String> LIBRARY =
      List.of("api", "ssh", "etcd", "k8s", "aws", "site", "backup", "otel", "temporal", "cli");
  private static final Map<String, List<String>> CLIENTS =
      Map.of(
          "ssh", List.of("com.jcraft..", "com.github.luben.."),
          "etcd", List.of("io.etcd..", "io.grpc..", "io.netty.."),
          "k8s", List.of("io.kubernetes..", "okhttp3.."),
          "aws", List.of("software.amazon.."));

  private static final JavaClasses CLASSES =
      new ClassFileImporter()
          .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
          .importPackages(BASE);

  @ParameterizedTest
  @ValueSource(strings = {"ssh", "etcd", "k8s", "aws"})
  void module_knowsNoOtherImplementation(String module) {
    List<String> others = new ArrayList<>(TOOLS);
    others.add(BASE + ".site..");
    CLIENTS.keySet().stream()
        .filter(m -> !m.equals(module))
        .forEach(m -> {
          others.add(BASE + "." + m + "..");
          others.addAll(CLIENTS.get(m));
        });

    noClasses()
        .that()
        .resideInAPackage(BASE + "." + module + "..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(others.toArray(String[]::new))
        .check(CLASSES);
  }

  @Test
  void api_knowsNoImplementation() {
    List<String> implementations = new ArrayList<>(TOOLS);
    implementations.addAll(List.of(BASE + ".otel..", BASE + ".site.."));
    CLIENTS.forEach((module, packages) -> {
      implementations.add(BASE + "." + module + "..");
      implementations.addAll(packages);
    });
    noClasses()
        .that()
        .resideInAnyPackage(BASE, BASE + ".internal..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(implementations.toArray(String[]::new))
        .check(CLASSES);
  }

  /**
   * A credential plugin speaks for itself: it may ask somebody to log in. A caller of {@code
   * confirmAndRun()} asks for the dialog.
   */
  @Test
  void library_printsNothingByItself() {
    noClasses()
        .that()
        .resideOutsideOfPackages(TOOLS.toArray(String[]::new))
        .and()
        .doNotHaveFullyQualifiedName(BASE + ".k8s.internal.access.PluginProcess")
        .and()
        .doNotHaveFullyQualifiedName(BASE + ".internal.screen.PlanDialog")
        .should()
        .accessField(System.class, "out")
        .orShould()
        .accessField(System.class, "err")
        .check(CLASSES);
  }

  /** They refuse fields that they do not know, as a newer API server answers them. */
  @Test
  void library_readsNoAnswerByTheClassesOfTheKubernetesClient() {
    noClasses()
        .that()
        .resideOutsideOfPackages(TOOLS.toArray(String[]::new))
        .should()
        .dependOnClassesThat()
        .resideInAPackage("io.kubernetes.client.openapi.models..")
        .check(CLASSES);
  }

  @Test
  void library_neverSleepsForAFixedTime() {
    noClasses().should().callMethod(Thread.class, "sleep", long.class).check(CLASSES);
  }

  /**
   * In some default locales, {@code %d} and {@code %f} give other digits or a comma. A whole number
   * needs only {@code %s}; for other formats, pass {@code Locale.ROOT}.
   */
  @Test
  void library_formatsNoNumberInTheDefaultLocale() throws IOException {
    Pattern number = Pattern.compile("(?<!-c |printf '|printf 'litter=|%m-)%[-+,.$0-9]*[df]");
    List<String> found = new ArrayList<>();
    for (String module : LIBRARY) {
      try (Stream<Path> files = Files.walk(Checkout.module(module).resolve("src/main/java"))) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          Stream.of(Files.readString(file).split(";\n", -1))
              .filter(statement -> number.matcher(statement).find())
              .filter(statement -> !statement.contains("Locale.ROOT"))
              .forEach(statement -> found.add(file.getFileName() + ": " + statement.strip()));
        }
      }
    }

    assertThat(found).isEmpty();
  }

  /** Reads the sources, because the class path of this test lacks some published modules. */
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          SLF4J;         System\\.(getLogger|Logger)|java\\.util\\.logging;  LibraryLogs
          HostScripts;   sh",\\s*"-c"|of\\(\\s*"-c",;                         CommandLine LocalShell
          Resources;     getResourceAsStream;                                 ''
          SetOnce;       class SetOnce;                                       ''
          Sha256;        MessageDigest\\.getInstance;                         ''
          Certificates;  CertificateFactory;                                  ''
          IpAddresses;   InetAddress\\.getByName;                             ''
          DaemonThreads; setDaemon\\(;                                        ''
          PlatformTraits; (equals\\w*\\(|sWith\\(|case )"(kubeadm|systemd|openshift4)|(?i:platform)(\\(\\))?\\.getClass; ''
          """)
  void library_doesEachCommonJobInOneWay(String way, String byHand, String exempt)
      throws IOException {
    Pattern pattern = Pattern.compile(byHand);
    List<String> found = new ArrayList<>();
    for (String module : LIBRARY) {
      try (Stream<Path> files = Files.walk(Checkout.module(module).resolve("src/main/java"))) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          if (!file.toString().contains("/internal/shared/")
              && pattern.matcher(Files.readString(file)).find()) {
            found.add(file.getFileName().toString().replace(".java", ""));
          }
        }
      }
    }

    assertThat(found).as("classes that should use " + way).isSubsetOf(exempt.split(" ", -1));
  }
}
