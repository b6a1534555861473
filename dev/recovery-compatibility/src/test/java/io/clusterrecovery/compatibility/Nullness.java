package io.clusterrecovery.compatibility;

import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import javassist.CtBehavior;
import javassist.bytecode.AttributeInfo;
import javassist.bytecode.TypeAnnotationsAttribute;

/** Where a method takes or returns null, as its class file tells. */
final class Nullness {
  private static final String RESULT = "result";
  private static final String NULLABLE = "Lorg/jspecify/annotations/Nullable;";

  private Nullness() {}

  /**
   * A change for the worse, if there is one: callers do not expect null where there was none, and
   * go on passing it where it was taken. Who implements a method wants it the other way round.
   */
  static Optional<String> worse(CtBehavior released, CtBehavior today, boolean implemented) {
    Set<String> before = nullable(released);
    Set<String> now = nullable(today);
    Set<String> changed = new TreeSet<>(before);
    changed.addAll(now);
    changed.removeIf(where -> before.contains(where) && now.contains(where));
    if (!implemented) {
      changed.removeIf(
          where -> where.equals(RESULT) ? before.contains(where) : now.contains(where));
    }
    return changed.isEmpty()
        ? Optional.empty()
        : Optional.of("Null was allowed for %s, now for %s".formatted(before, now));
  }

  /** Reads the table of JVMS 4.7.20, whose entries differ in length by what they are about. */
  private static Set<String> nullable(CtBehavior behavior) {
    Set<String> found = new TreeSet<>();
    AttributeInfo table =
        behavior.getMethodInfo2().getAttribute(TypeAnnotationsAttribute.visibleTag);
    if (table == null) {
      return found;
    }
    ByteBuffer bytes = ByteBuffer.wrap(table.get());
    for (int left = bytes.getShort(); left > 0; left--) {
      String where = target(bytes);
      int depth = bytes.get();
      bytes.position(bytes.position() + 2 * depth);
      String type = table.getConstPool().getUtf8Info(bytes.getShort());
      if (bytes.getShort() != 0) {
        throw new IllegalStateException("an annotation with values, on " + behavior.getLongName());
      }
      if (depth == 0 && type.equals(NULLABLE)) {
        found.add(where);
      }
    }
    return found;
  }

  private static String target(ByteBuffer bytes) {
    int target = bytes.get();
    return switch (target) {
      case 0x14 -> RESULT;
      case 0x15 -> "receiver";
      case 0x16 -> "parameter " + (bytes.get() + 1);
      case 0x01 -> "type " + bytes.get();
      case 0x12, 0x17 -> "bound " + bytes.getShort();
      default -> throw new IllegalStateException("no annotation of a method: " + target);
    };
  }
}
