package io.clusterrecovery.compatibility;

import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.cmp.JarArchiveComparatorOptions.ClassPathMode;
import japicmp.model.AccessModifier;
import japicmp.model.JApiBehavior;
import japicmp.model.JApiChangeStatus;
import japicmp.model.JApiClass;
import japicmp.model.JApiCompatibility;
import japicmp.model.JApiCompatibilityChangeType;
import japicmp.model.JApiConstructor;
import japicmp.model.JApiMethod;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Finds what breaks a caller of the released version, when it is compiled again or only run. */
final class Comparison {
  private final List<Broken> found = new ArrayList<>();

  private Comparison() {}

  static List<Broken> of(Version released, Version today) {
    JarArchiveComparatorOptions options = new JarArchiveComparatorOptions();
    options.setAccessModifier(AccessModifier.PROTECTED);
    options.setNoAnnotations(true);
    options.setClassPathMode(ClassPathMode.TWO_SEPARATE_CLASSPATHS);
    options.setOldClassPath(released.everythingNamed());
    options.setNewClassPath(today.everythingNamed());
    options.getFilters().getExcludes().add(PublicApi.hidden());
    Comparison comparison = new Comparison();
    new JarArchiveComparator(options)
        .compare(
            new JApiCmpArchive(released.jar().toFile(), "released"),
            new JApiCmpArchive(today.jar().toFile(), "today"))
        .forEach(comparison::look);
    return comparison.found;
  }

  private void look(JApiClass type) {
    String name = type.getFullyQualifiedName();
    add(name, type, type);
    if (type.getChangeStatus() == JApiChangeStatus.REMOVED
        || type.getChangeStatus() == JApiChangeStatus.NEW) {
      return;
    }
    add(name, type, type.getSuperclass());
    type.getInterfaces().forEach(each -> add(name, type, each));
    type.getFields().forEach(field -> add(name + "." + field.getName(), type, field));
    type.getConstructors().stream()
        .filter(Comparison::wasSeenByCallers)
        .forEach(each -> add(name(each), type, each));
    type.getMethods()
        .forEach(
            method -> {
              String member = name(method);
              add(member, type, method);
              add(member, type, method.getReturnType());
              method.getParameters().forEach(each -> add(member, type, each));
            });
    found.addAll(ClassFiles.compare(type));
  }

  /** The library compares constructors whoever may call them. */
  private static boolean wasSeenByCallers(JApiConstructor constructor) {
    return constructor
        .getAccessModifier()
        .getOldModifier()
        .filter(was -> was == AccessModifier.PUBLIC || was == AccessModifier.PROTECTED)
        .isPresent();
  }

  private void add(String member, JApiClass type, JApiCompatibility changed) {
    changed.getCompatibilityChanges().stream()
        .filter(change -> !change.isBinaryCompatible() || !change.isSourceCompatible())
        .map(change -> change.getType())
        .filter(change -> !isHarmless(type, change))
        .map(change -> Change.of(member, change))
        .filter(broken -> !found.contains(broken))
        .forEach(found::add);
  }

  /** A sealed interface is implemented here alone. */
  private static boolean isHarmless(JApiClass type, JApiCompatibilityChangeType change) {
    return change == JApiCompatibilityChangeType.METHOD_ADDED_TO_INTERFACE
        && type.getOldClass().filter(PublicApi::isSealed).isPresent();
  }

  /** As a caller knows it: {@code package.Type.method(package.Parameter)}. */
  static String name(JApiBehavior behavior) {
    String type = behavior.getjApiClass().getFullyQualifiedName();
    return behavior.getParameters().stream()
        .map(parameter -> parameter.getType())
        .collect(
            Collectors.joining(
                ", ",
                behavior instanceof JApiMethod ? type + "." + behavior.getName() + "(" : type + "(",
                ")"));
  }
}
