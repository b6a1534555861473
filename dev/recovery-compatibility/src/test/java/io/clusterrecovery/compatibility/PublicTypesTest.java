package io.clusterrecovery.compatibility;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import io.clusterrecovery.testkit.internal.release.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The types that users see at a prompt. */
class PublicTypesTest {
  @Test
  void publicType_thatHasInstances_saysWhatItIs() {
    classes()
        .that()
        .resideOutsideOfPackages("..examples..", "..testkit..", "..internal..")
        .and()
        .arePublic()
        .and()
        .areNotInterfaces()
        .and()
        .areNotAssignableTo(Throwable.class)
        .and(haveInstances())
        .should(sayWhatTheyAre())
        .check(BuiltClasses.ALL);
  }

  private static DescribedPredicate<JavaClass> haveInstances() {
    return DescribedPredicate.describe(
        "have instances",
        type ->
            type.getMethods().stream()
                .anyMatch(method -> !method.getModifiers().contains(JavaModifier.STATIC)));
  }

  /** Records and enums have one that names what they hold. */
  private static ArchCondition<JavaClass> sayWhatTheyAre() {
    return new ArchCondition<>("have a toString() of their own") {
      @Override
      public void check(JavaClass type, ConditionEvents events) {
        boolean own = type.isEnum() || type.isRecord() || type.tryGetMethod("toString").isPresent();
        events.add(new SimpleConditionEvent(type, own, type.getName() + " has none"));
      }
    };
  }

  /** A public type is promised for ever, so each new one needs a line in that file. */
  @Test
  void publicTypes_ofTheLibraries_areTheListedOnes() throws IOException {
    Path list =
        Checkout.module("compatibility")
            .resolve("src/test/resources/io/clusterrecovery/compatibility/public-types.txt");
    List<String> found =
        BuiltClasses.PUBLIC.stream()
            .map(type -> type.getName().substring("io.clusterrecovery.".length()).replace('$', '.'))
            .sorted()
            .toList();

    assertThat(found).containsExactlyInAnyOrderElementsOf(Files.readAllLines(list));
  }
}
