package io.clusterrecovery.compatibility;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import org.junit.jupiter.api.Test;

/** What people get to see at a prompt. */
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
}
