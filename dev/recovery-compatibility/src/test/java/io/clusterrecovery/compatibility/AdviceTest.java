package io.clusterrecovery.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Every refusal and failure advises something. The table {@code advice.txt} names the tests that do
 * what is advised, and tells why there is none for the rest.
 */
class AdviceTest {
  private static final String BASE = "io.clusterrecovery";
  private static final List<String> REFUSAL = List.of("Code", "String", "String");

  /** One class with what it says, and the tests that do it. */
  private record Row(String refuser, List<String> tests) {
    static Row of(String line) {
      String[] parts = line.split(": ", 2);
      return new Row(parts[0], parts.length == 1 ? List.of() : List.of(parts[1].split(", ", -1)));
    }
  }

  @Test
  void table_hasEveryClassThatAdvises() throws IOException {
    assertThat(rows())
        .as("classes in advice.txt")
        .extracting(Row::refuser)
        .doesNotHaveDuplicates()
        .containsExactlyInAnyOrderElementsOf(refusers());
  }

  @Test
  void table_namesTestsThatExist() throws IOException {
    Set<String> tests = tests();

    assertThat(rows()).anyMatch(row -> !row.tests().isEmpty());
    assertThat(rows())
        .allSatisfy(row -> assertThat(tests).as(row.refuser()).containsAll(row.tests()));
  }

  private static Set<String> refusers() {
    return new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .importPackages(BASE)
            .stream()
            .filter(type -> !type.getPackageName().startsWith(BASE + ".testkit"))
            .filter(AdviceTest::refuses)
            .map(type -> type.getName().substring(BASE.length() + 1).replaceFirst("\\$.*", ""))
            .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Whether it hands a code, the finding and the advice to something. */
  private static boolean refuses(JavaClass type) {
    return type.getCodeUnitCallsFromSelf().stream()
        .map(call -> call.getTarget().getRawParameterTypes())
        .map(types -> types.stream().map(JavaClass::getSimpleName).toList())
        .anyMatch(types -> Collections.indexOfSubList(types, REFUSAL) >= 0);
  }

  private static List<Row> rows() throws IOException {
    try (InputStream table = AdviceTest.class.getResourceAsStream("advice.txt")) {
      return new String(requireNonNull(table).readAllBytes(), UTF_8)
          .lines()
          .filter(line -> !line.isBlank() && !line.matches("[#\\[].*"))
          .map(Row::of)
          .toList();
    }
  }

  private static Set<String> tests() throws IOException {
    try (Stream<Path> modules = Files.walk(Path.of("../.."), 2)) {
      return modules
          .map(module -> module.resolve("src/test/java"))
          .filter(Files::isDirectory)
          .flatMap(AdviceTest::classes)
          .collect(Collectors.toSet());
    }
  }

  private static Stream<String> classes(Path sources) {
    try (Stream<Path> files = Files.walk(sources)) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(file -> file.endsWith(".java"))
          .map(file -> file.replaceFirst("\\.java$", ""))
          .toList()
          .stream();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
