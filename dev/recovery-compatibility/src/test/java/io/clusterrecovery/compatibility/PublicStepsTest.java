package io.clusterrecovery.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.domain.JavaModifier;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.testkit.internal.release.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Each public step has a case of {@code PlanContract}, in the module that has its fixtures. */
class PublicStepsTest {
  private static final Pattern CASE =
      Pattern.compile("\\.assertRuns(?:ReadOnly)?\\(\\s*\"([^\"]+)\"");
  private static final List<String> MODULES =
      List.of("etcd", "k8s", "aws", "site", "backup", "testkit-memory", "drill");

  /** The public types, and those that a module offers to the other modules. */
  private static final List<JavaClass> OFFERED =
      BuiltClasses.ALL.stream()
          .filter(type ->
              BuiltClasses.PUBLIC.contains(type)
                  || (type.getPackageName()
                          .matches("io\\.clusterrecovery\\.\\w+\\.internal\\.shared")
                      && BuiltClasses.isVisible(type)))
          .toList();

  @Test
  void publicSteps_ofTheLibraries_areThoseWithACaseOfTheContract() throws IOException {
    Set<String> steps = new TreeSet<>();
    for (JavaClass found : OFFERED) {
      if (found.isAssignableTo(RecoveryStep.class) && !found.isInterface()) {
        steps.add(found.getSimpleName());
      }
      for (JavaMethod method : found.getMethods()) {
        if (needsCase(method)) {
          steps.add(found.getSimpleName() + "." + signature(method));
        }
      }
    }

    assertThat(steps).contains("EtcdBackup", "DnsUpdaterBuilder.undoingRun(RunHistory)");
    assertThat(cases()).as("cases of PlanContract").containsExactlyInAnyOrderElementsOf(steps);
  }

  /**
   * The case of a class covers its factories and builders, and that of an interface its
   * implementations. A step's variants need their own.
   */
  private static boolean needsCase(JavaMethod method) {
    boolean variant =
        method.getOwner().isAssignableTo(RecoveryStep.class)
            && !method.getModifiers().contains(JavaModifier.STATIC);
    return method.getModifiers().contains(JavaModifier.PUBLIC)
        && method.getReturnType().getAllInvolvedRawTypes().stream()
            .anyMatch(type ->
                type.isAssignableTo(RecoveryStep.class)
                    && (variant || type.isInterface() || !OFFERED.contains(type)))
        && method.getOwner().getAllRawInterfaces().stream()
            .filter(OFFERED::contains)
            .flatMap(type -> type.getMethods().stream())
            .noneMatch(declared -> signature(declared).equals(signature(method)));
  }

  private static String signature(JavaMethod method) {
    return method.getRawParameterTypes().stream()
        .map(JavaClass::getSimpleName)
        .collect(Collectors.joining(", ", method.getName() + "(", ")"));
  }

  private static Set<String> cases() throws IOException {
    Set<String> cases = new TreeSet<>();
    for (String module : MODULES) {
      try (Stream<Path> files = Files.walk(Checkout.module(module).resolve("src/test/java"))) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          CASE.matcher(Files.readString(file))
              .results()
              .forEach(found -> cases.add(found.group(1)));
        }
      }
    }
    return cases;
  }
}
