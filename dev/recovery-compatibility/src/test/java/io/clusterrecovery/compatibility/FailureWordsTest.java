package io.clusterrecovery.compatibility;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.RecoveryException;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import javassist.ClassPool;
import javassist.CtClass;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Failures become words by {@link FailureText} alone: Java's own messages are not for people. */
class FailureWordsTest {
  private static final String BASE = "io.clusterrecovery";
  private static final Set<String> WORDS = Set.of("getMessage", "getLocalizedMessage", "toString");

  /** These read a message to tell failures apart, or show one that this SDK wrote itself. */
  private static final Set<String> MAY_READ =
      Set.of(
          FailureText.class.getName(),
          BASE + ".aws.internal.calls.AwsFailures",
          BASE + ".backup.internal.store.S3Failures",
          BASE + ".etcd.internal.client.EtcdCallException",
          BASE + ".internal.shared.failure.LibraryConflicts",
          BASE + ".ssh.internal.connection.Connection");

  private static final JavaClasses CLASSES = BuiltClasses.ALL;

  @Test
  void messagesOfFailures_areReadByFailureTextAlone() {
    classes()
        .that()
        .resideOutsideOfPackage(BASE + ".testkit..")
        .should(leaveWordsToFailureText())
        .check(CLASSES);
  }

  @Test
  void classesThatMayRead_existAndDo() {
    assertThat(MAY_READ)
        .allSatisfy(name -> assertThat(readMessages(CLASSES.get(name))).as(name).isNotEmpty());
  }

  @ParameterizedTest
  @ValueSource(strings = {"joined", "formatted"})
  void intoTexts_ofAFailure_findsIt(String method) throws Exception {
    CtClass own = ClassPool.getDefault().get(FailureWordsTest.class.getName());

    assertThat(FailuresInTexts.of(own))
        .anySatisfy(found -> assertThat(found).contains(method).contains("IOException"));
  }

  /** An example that {@link FailuresInTexts} must find. */
  static String joined(IOException failure) {
    return "It failed: " + failure;
  }

  /** An example that {@link FailuresInTexts} must find. */
  static String formatted(IOException failure) {
    return "It failed: %s.".formatted(failure);
  }

  private static ArchCondition<JavaClass> leaveWordsToFailureText() {
    return new ArchCondition<>("turn failures into words by FailureText") {
      @Override
      public void check(JavaClass type, ConditionEvents events) {
        if (!MAY_READ.contains(type.getName())) {
          Stream.concat(readMessages(type).stream(), FailuresInTexts.of(type.getName()).stream())
              .forEach(found -> events.add(SimpleConditionEvent.violated(type, found)));
        }
      }
    };
  }

  private static List<String> readMessages(JavaClass type) {
    return type.getCodeUnitAccessesFromSelf().stream()
        .filter(call -> WORDS.contains(call.getTarget().getName()))
        .filter(call -> call.getTargetOwner().isAssignableTo(Throwable.class))
        .filter(call -> !call.getTargetOwner().isAssignableTo(RecoveryException.class))
        .map(Object::toString)
        .toList();
  }
}
