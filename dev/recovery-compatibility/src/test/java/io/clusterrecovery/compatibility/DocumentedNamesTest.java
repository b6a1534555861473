package io.clusterrecovery.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaConstructor;
import com.tngtech.archunit.core.domain.JavaField;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.domain.JavaType;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.Location;
import io.clusterrecovery.testkit.internal.release.Checkout;
import io.clusterrecovery.testkit.internal.release.Release;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.jar.JarFile;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/**
 * What the newest release's manual names is still there: types, calls and constants, such as the
 * codes. A call counts on each type that a documented name leads to, so this errs towards keeping.
 * {@code ReleasedRecoverTest} and {@code ReleasedRemediesIT} try the options and the fields of JSON
 * on the command itself.
 */
// Takes about 20 s: it reads the public classes of two builds.
@Tag("released")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DocumentedNamesTest {
  /** The types that are gone all the same. The changes have to say what users do instead. */
  private static final List<String> GIVEN_UP = List.of("AccessReview");

  /** The manual has a call of that name only on another type, here on {@code Plan.Builder}. */
  private static final String NAMESAKE = "QuorumRestorerBuilder.refuse(";

  private final String manual = new ReleasedManual().code();
  private final Set<String> words = matches("\\w+", manual);
  private final Set<String> calls = matches("\\w+(?=\\()|(?<=::|`)\\w+", manual);
  private final JavaClasses today = importer().importPaths(TodaysModules.classes());
  private final Set<JavaClass> documented = findDocumented();

  DocumentedNamesTest() throws IOException, InterruptedException {}

  @Test
  void documented_typesAndMembers_areStillThere() {
    Set<String> promised =
        documented.stream()
            .flatMap(type -> signatures(type, this::isDocumented))
            .filter(member -> !member.contains(NAMESAKE))
            .collect(Collectors.toCollection(TreeSet::new));
    assertThat(promised)
        .anyMatch(member -> member.contains("QuorumRestorerBuilder.fromOwnData()"))
        .anyMatch(member -> member.contains("Code.LOST_MEMBER_ALIVE"));

    promised.removeAll(
        today.stream()
            .filter(DocumentedNamesTest::isVisible)
            .flatMap(type -> signatures(type, any -> true))
            .collect(Collectors.toSet()));

    assertThat(promised).as("what is gone").isEmpty();
    assertThat(Checkout.file("CHANGELOG.md")).content().contains(GIVEN_UP);
  }

  /** A user's own class would lack the method. */
  @Test
  void documented_interfaces_askForNoFurtherMethod() {
    assertThat(documented)
        .filteredOn(type -> type.isInterface() && today.contain(type.getName()))
        .isNotEmpty()
        .allSatisfy(type ->
            assertThat(
                    signatures(today.get(type.getName()), DocumentedNamesTest::isAbstract).toList())
                .isSubsetOf(signatures(type, DocumentedNamesTest::isAbstract).toList()));
  }

  /** This also covers {@code bin/many} and the scripts, whose parsers no test loads twice. */
  @Test
  void documented_options_areStillInTheSources() throws IOException, InterruptedException {
    Set<String> options = matches("(?<![\\w-])--[a-z][a-z0-9-]+", manual);
    options.retainAll(optionsInSources(Release.newest().toString()));

    assertThat(options).contains("--own-data").isSubsetOf(optionsInSources("--untracked"));
  }

  private static Set<String> optionsInSources(String where)
      throws IOException, InterruptedException {
    Process git =
        new ProcessBuilder(
                "git",
                "grep",
                "-hoIE",
                "-e",
                "--[a-z][a-z0-9-]+",
                where,
                "--",
                "bin",
                "*/src/main/*")
            .directory(Checkout.file("").toFile())
            .start();
    Set<String> found = git.inputReader().lines().collect(Collectors.toSet());
    assertThat(git.waitFor()).isZero();
    return found;
  }

  private Set<JavaClass> findDocumented() throws IOException {
    List<Location> modules = new ArrayList<>();
    for (Path jar : Release.newest().jars()) {
      if (jar.getFileName().toString().matches("recovery-(?!cli|drill|examples).*")) {
        try (JarFile file = new JarFile(jar.toFile())) {
          modules.add(Location.of(file));
        }
      }
    }
    JavaClasses released = importer().importLocations(modules);
    Deque<JavaClass> next = new ArrayDeque<>();
    released.stream()
        .filter(type -> isNamed(type) && !GIVEN_UP.contains(type.getSimpleName()))
        .forEach(next::add);
    Set<JavaClass> found = new HashSet<>();
    while (!next.isEmpty()) {
      JavaClass type = next.pop();
      if (released.contain(type.getName()) && isVisible(type) && found.add(type)) {
        type.getAllMembers().stream()
            .filter(member -> isPublic(member) && isDocumented(member))
            .flatMap(DocumentedNamesTest::typesOf)
            .forEach(shown -> next.addAll(shown.getAllInvolvedRawTypes()));
      }
    }
    return found;
  }

  private boolean isNamed(JavaClass type) {
    return type.getEnclosingClass()
        .map(outer -> manual.contains(outer.getSimpleName() + "." + type.getSimpleName()))
        .orElseGet(() -> words.contains(type.getSimpleName()));
  }

  /** Who implements a named interface needs each of its abstract methods. */
  private boolean isDocumented(JavaMember member) {
    if (member.isAnnotatedWith(Deprecated.class)) {
      return false;
    }
    if (member instanceof JavaConstructor) {
      return Pattern.compile("new (\\w+\\.)?%s[(<]".formatted(member.getOwner().getSimpleName()))
          .matcher(manual)
          .find();
    }
    return member instanceof JavaField
        ? words.contains(member.getName())
        : calls.contains(member.getName()) || (isAbstract(member) && isNamed(member.getOwner()));
  }

  private static Stream<String> signatures(JavaClass type, Predicate<JavaMember> wanted) {
    Stream<String> members =
        type.getAllMembers().stream()
            .filter(member -> member.getOwner().getName().startsWith("io.clusterrecovery."))
            .filter(member -> isPublic(member) && wanted.test(member))
            .map(member -> {
              List<String> types = typesOf(member).map(JavaType::getName).toList();
              return "%s.%s(%s): %s"
                  .formatted(
                      type.getName(),
                      member.getName(),
                      String.join(", ", types.subList(1, types.size())),
                      types.get(0));
            });
    return Stream.concat(Stream.of(type.getName()), members);
  }

  /** {@return the type of its result, then those of its parameters} */
  private static Stream<JavaType> typesOf(JavaMember member) {
    return member instanceof JavaCodeUnit unit
        ? Stream.concat(Stream.of(unit.getReturnType()), unit.getParameterTypes().stream())
        : Stream.of(((JavaField) member).getType());
  }

  private static boolean isVisible(JavaClass type) {
    return type.getModifiers().contains(JavaModifier.PUBLIC)
        && type.getEnclosingClass().map(DocumentedNamesTest::isVisible).orElse(true);
  }

  private static boolean isPublic(JavaMember member) {
    return member.getModifiers().contains(JavaModifier.PUBLIC)
        && !member.getModifiers().contains(JavaModifier.SYNTHETIC);
  }

  private static boolean isAbstract(JavaMember member) {
    return member.getModifiers().contains(JavaModifier.ABSTRACT);
  }

  private static ClassFileImporter importer() {
    return new ClassFileImporter().withImportOption(file -> !file.contains("/internal/"));
  }

  private static Set<String> matches(String pattern, String text) {
    return Pattern.compile(pattern)
        .matcher(text)
        .results()
        .map(MatchResult::group)
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
