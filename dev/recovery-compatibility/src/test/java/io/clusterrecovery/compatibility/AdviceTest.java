package io.clusterrecovery.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.domain.JavaModifier;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.testkit.internal.release.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javassist.ClassPool;
import javassist.bytecode.ConstPool;
import org.junit.jupiter.api.Test;

/**
 * Every refusal and failure advises something, and the advice can be followed: the calls that it
 * names exist, and a test makes them.
 */
class AdviceTest {
  private static final String BASE = "io.clusterrecovery";
  private static final List<String> REFUSAL = List.of("Code", "String", "String");

  /** A call as advice writes it, such as {@code acceptAlias()} or {@code lost(…)}. */
  private static final Pattern CALL = Pattern.compile("(?<![\\w$-])([a-z][A-Za-z0-9]+)\\((?!s\\))");

  private static final JavaClasses CLASSES = BuiltClasses.ALL;

  @Test
  void advice_eachCallThatItNames_isPublicAndMadeByATest() throws IOException {
    Set<String> offered =
        CLASSES.stream()
            .filter(type -> !type.getPackageName().contains(".internal"))
            .filter(type -> type.getModifiers().contains(JavaModifier.PUBLIC))
            .flatMap(type -> type.getMethods().stream())
            .filter(method -> method.getModifiers().contains(JavaModifier.PUBLIC))
            .map(JavaMethod::getName)
            .collect(Collectors.toSet());
    String tests = String.join("\n", testSources().values());
    Map<String, String> advised = new TreeMap<>();
    for (Setting setting : Setting.values()) {
      CALL.matcher(setting.toString())
          .results()
          .forEach(call -> advised.put(call.group(1), setting.name()));
    }
    for (String refuser : refusers()) {
      texts(refuser)
          .flatMap(text -> CALL.matcher(text).results())
          .forEach(call -> advised.put(call.group(1), refuser));
    }

    assertThat(advised).containsKey("acceptPublicZone");
    assertThat(advised.entrySet())
        .filteredOn(call -> !offered.contains(call.getKey()))
        .as("advised calls that no public class has")
        .isEmpty();
    assertThat(advised.entrySet())
        .filteredOn(call ->
            !tests.contains("." + call.getKey() + "(") && !tests.contains("::" + call.getKey()))
        .as("advised calls that no test makes")
        .isEmpty();
  }

  /** The texts in its class files, except scripts for hosts and regular expressions. */
  private static Stream<String> texts(String refuser) {
    return withNested(refuser)
        .map(type -> ClassPool.getDefault().getOrNull(type.getName()))
        .map(type -> type.getClassFile2().getConstPool())
        .flatMap(pool ->
            IntStream.range(1, pool.getSize())
                .filter(index -> pool.getTag(index) == ConstPool.CONST_String)
                .mapToObj(pool::getStringInfo))
        .filter(text -> text.contains(" ") && !text.matches("(?s).*[\\n\\\\|].*"));
  }

  private static Stream<JavaClass> withNested(String refuser) {
    String name = BASE + "." + refuser;
    return CLASSES.stream()
        .filter(type -> type.getName().equals(name) || type.getName().startsWith(name + "$"));
  }

  private static Set<String> refusers() {
    return CLASSES.stream()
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

  /** The text of each test class, by its simple name. */
  private static Map<String, String> testSources() throws IOException {
    Map<String, String> sources = new HashMap<>();
    for (String module :
        List.of(
            "api",
            "ssh",
            "etcd",
            "k8s",
            "aws",
            "site",
            "backup",
            "cli",
            "drill",
            "testkit-memory")) {
      try (Stream<Path> files = Files.walk(Checkout.module(module).resolve("src/test/java"))) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          String name = file.getFileName().toString().replace(".java", "");
          sources.merge(name, Files.readString(file), String::concat);
        }
      }
    }
    return sources;
  }
}
