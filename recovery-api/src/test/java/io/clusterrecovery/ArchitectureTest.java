package io.clusterrecovery;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("rest")
class ArchitectureTest {
  private static final JavaClasses CLASSES =
      new ClassFileImporter()
          .withImportOption(new ImportOption.DoNotIncludeTests())
          .importPackages("io.clusterrecovery");

  @Test
  void output_neverGoesToTheConsoleOrToJavaUtilLogging() {
    // A caller of confirmAndRun() asks for the dialog.
    noClasses()
        .that()
        .doNotHaveSimpleName("PlanDialog")
        .should()
        .accessField(System.class, "out")
        .check(CLASSES);
    noClasses().should().accessField(System.class, "err").check(CLASSES);
    noClasses()
        .should()
        .dependOnClassesThat()
        .resideInAPackage("java.util.logging..")
        .check(CLASSES);
  }

  @Test
  void waiting_neverSleeps() {
    noClasses().should().callMethod(Thread.class, "sleep", long.class).check(CLASSES);
    noClasses().should().callMethod(Thread.class, "sleep", long.class, int.class).check(CLASSES);
    noClasses().should().dependOnClassesThat().areAssignableTo(LockSupport.class).check(CLASSES);
  }

  @Test
  void time_isTakenFromTheClockAlone() {
    noClasses()
        .that()
        .doNotHaveSimpleName("SystemClock")
        .should()
        .callMethod(System.class, "nanoTime")
        .orShould()
        .callMethod(System.class, "currentTimeMillis")
        .orShould()
        .callMethod(java.time.Instant.class, "now")
        .check(CLASSES);
  }

  /** Jackson's annotations are in no signature, and {@code Json} is internal. */
  @Test
  void api_showsNoTypeOfALibrary() {
    noClasses()
        .that()
        .arePublic()
        .and()
        .doNotHaveSimpleName("Json")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(
            "com.fasterxml.jackson.core..", "com.fasterxml.jackson.databind..", "io.github..")
        .check(CLASSES);
  }
}
