package io.clusterrecovery.compatibility;

import japicmp.model.JApiCompatibilityChangeType;
import java.util.Locale;

/** A change as japicmp names it, in words that tell a developer what to do instead. */
final class Change {
  private static final String KEEP =
      "Keep it as it was, deprecate it, and let it delegate to what is new.";

  private Change() {}

  static Broken of(String member, JApiCompatibilityChangeType type) {
    String name = type.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    return new Broken(
        member, Character.toUpperCase(name.charAt(0)) + name.substring(1), advice(type));
  }

  private static String advice(JApiCompatibilityChangeType type) {
    return switch (type) {
      case METHOD_ADDED_TO_INTERFACE,
          METHOD_ABSTRACT_ADDED_TO_CLASS,
          METHOD_ABSTRACT_ADDED_IN_SUPERCLASS,
          METHOD_ABSTRACT_ADDED_IN_IMPLEMENTED_INTERFACE ->
          "Callers implement this type: give the new method a body that holds for their classes.";
      default -> KEEP;
    };
  }
}
