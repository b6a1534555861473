package io.clusterrecovery.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import io.clusterrecovery.testkit.internal.release.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The comment of a large package lists its classes in an order in which they can be read: each
 * class comes after one that uses it, unless it is used from outside the package.
 */
class ReadingOrderTest {
  private static final Pattern LISTED = Pattern.compile("<li>\\{@link (\\w+)}");

  @ParameterizedTest
  @CsvSource({"etcd, restore", "etcd, growth", "k8s, csr"})
  void packageInfo_listsEachClassOnceAndAfterOneThatUsesIt(String module, String topic)
      throws IOException {
    String name = "io.clusterrecovery.%s.internal.%s".formatted(module, topic);
    Path sources = Checkout.module(module).resolve("src/main/java/" + name.replace('.', '/'));
    String comment = Files.readString(sources.resolve("package-info.java"));
    List<String> listed = LISTED.matcher(comment).results().map(found -> found.group(1)).toList();

    assertThat(listed).containsExactlyInAnyOrderElementsOf(classes(sources));
    assertThat(tooEarly(name, listed)).as("listed before all classes that use them").isEmpty();
    List<String> backwards = new ArrayList<>(listed);
    Collections.reverse(backwards);
    assertThat(tooEarly(name, backwards)).as("the same, in the list read backwards").isNotEmpty();
  }

  private static List<String> tooEarly(String inPackage, List<String> listed) {
    List<String> early = new ArrayList<>();
    for (int i = 0; i < listed.size(); i++) {
      List<String> unread =
          listed.subList(i, listed.size()).stream().map(each -> inPackage + "." + each).toList();
      Set<String> users = users(unread.get(0));
      if (unread.containsAll(users)) {
        early.add(listed.get(i) + ", used by " + users);
      }
    }
    return early;
  }

  /** Nested classes count as the class around them. */
  private static Set<String> users(String type) {
    return BuiltClasses.ALL.stream()
        .filter(each -> outermost(each).equals(type))
        .flatMap(each -> each.getDirectDependenciesToSelf().stream())
        .map(dependency -> outermost(dependency.getOriginClass()))
        .collect(Collectors.toSet());
  }

  private static String outermost(JavaClass type) {
    return type.getName().replaceFirst("\\$.*", "");
  }

  private static List<String> classes(Path sources) throws IOException {
    try (Stream<Path> files = Files.list(sources)) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(file -> file.endsWith(".java") && !file.equals("package-info.java"))
          .map(file -> file.replaceFirst("\\.java$", ""))
          .toList();
    }
  }
}
