package io.clusterrecovery.compatibility;

import japicmp.model.JApiBehavior;
import japicmp.model.JApiClass;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javassist.CtBehavior;
import javassist.CtClass;

/** The parts of a class file that japicmp does not compare: sealed types, components, null. */
final class ClassFiles {
  private ClassFiles() {}

  /** Looks at a type that both versions have. */
  static List<Broken> compare(JApiClass type) {
    CtClass before = type.getOldClass().orElseThrow();
    CtClass now = type.getNewClass().orElseThrow();
    List<Broken> found = new ArrayList<>();
    if (PublicApi.isSealed(now) && !PublicApi.isSealed(before)) {
      found.add(
          new Broken(now.getName(), "Now sealed", "Callers may implement it: leave it open."));
    }
    if (PublicApi.isRecord(before) && PublicApi.isRecord(now)) {
      List<String> was = PublicApi.components(before);
      List<String> is = PublicApi.components(now);
      if (!was.equals(is)) {
        found.add(
            new Broken(
                now.getName(),
                "Components were %s, now %s".formatted(was, is),
                "Callers construct it and take it apart: tell what is new by a method."));
      }
    }
    boolean implemented = before.isInterface() && !PublicApi.isSealed(before);
    type.getConstructors()
        .forEach(
            each ->
                compare(
                    each, each.getOldConstructor(), each.getNewConstructor(), implemented, found));
    type.getMethods()
        .forEach(
            each -> compare(each, each.getOldMethod(), each.getNewMethod(), implemented, found));
    return found;
  }

  private static void compare(
      JApiBehavior member,
      Optional<? extends CtBehavior> before,
      Optional<? extends CtBehavior> now,
      boolean implemented,
      List<Broken> found) {
    if (before.isPresent() && now.isPresent()) {
      Nullness.worse(before.get(), now.get(), implemented)
          .map(change -> new Broken(Comparison.name(member), change, "Keep what callers rely on."))
          .ifPresent(found::add);
    }
  }
}
