package io.clusterrecovery.compatibility;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.util.List;

/** The classes of all modules, without tests. Reading them takes long, so the tests share them. */
final class BuiltClasses {
  static final JavaClasses ALL =
      new ClassFileImporter()
          .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
          .importPackages("io.clusterrecovery");

  /** The types that users of the libraries see. */
  static final List<JavaClass> PUBLIC =
      ALL.stream()
          .filter(type ->
              type.getPackageName()
                  .matches("io\\.clusterrecovery(\\.(etcd|k8s|aws|ssh|site|backup))?"))
          .filter(BuiltClasses::isVisible)
          .toList();

  private BuiltClasses() {}

  static boolean isVisible(JavaClass type) {
    return type.getModifiers().contains(JavaModifier.PUBLIC)
        && type.getEnclosingClass().map(BuiltClasses::isVisible).orElse(true);
  }
}
