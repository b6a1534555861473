package io.clusterrecovery.compatibility;

import japicmp.filter.ClassFilter;
import java.util.Arrays;
import java.util.List;
import javassist.CtClass;
import javassist.CtField;
import javassist.Modifier;
import javassist.NotFoundException;
import javassist.bytecode.Descriptor;

/**
 * Which types callers may use, and what the class file tells of them that japicmp does not compare.
 */
final class PublicApi {
  private PublicApi() {}

  /** For japicmp: matches what is no API. */
  static ClassFilter hidden() {
    return type -> !isPublic(type);
  }

  /** A public type within a hidden one cannot be named by a caller. */
  private static boolean isPublic(CtClass type) {
    if (Arrays.asList(type.getName().split("\\.")).contains("internal")) {
      return false;
    }
    try {
      CtClass outer = type.getDeclaringClass();
      boolean visible = (type.getModifiers() & (Modifier.PUBLIC | Modifier.PROTECTED)) != 0;
      return visible && (outer == null || isPublic(outer));
    } catch (NotFoundException e) {
      throw new IllegalStateException("the type around " + type.getName() + " is missing", e);
    }
  }

  static boolean isSealed(CtClass type) {
    return type.getClassFile2().getAttribute("PermittedSubclasses") != null;
  }

  static boolean isRecord(CtClass type) {
    return "java.lang.Record".equals(type.getClassFile2().getSuperclass());
  }

  /** A record has no instance fields but its components, in their order. */
  static List<String> components(CtClass record) {
    return Arrays.stream(record.getDeclaredFields())
        .filter(field -> !Modifier.isStatic(field.getModifiers()))
        .map(field -> simpleType(field) + " " + field.getName())
        .toList();
  }

  private static String simpleType(CtField field) {
    String type = Descriptor.toClassName(field.getSignature());
    return type.substring(type.lastIndexOf('.') + 1);
  }
}
