package io.clusterrecovery.compatibility;

import java.util.ArrayList;
import java.util.List;
import javassist.ClassPool;
import javassist.CtClass;
import javassist.NotFoundException;
import javassist.bytecode.BadBytecode;
import javassist.bytecode.CodeIterator;
import javassist.bytecode.MethodInfo;
import javassist.bytecode.Opcode;
import javassist.bytecode.analysis.Analyzer;
import javassist.bytecode.analysis.Frame;

/**
 * Where a class puts a failure itself into a text, such as {@code "It failed: " + e} or {@code "It
 * failed: %s".formatted(e)}. Java calls {@code toString} there, unseen.
 */
final class FailuresInTexts {
  private FailuresInTexts() {}

  static List<String> of(String type) {
    try {
      return of(ClassPool.getDefault().get(type));
    } catch (NotFoundException | BadBytecode e) {
      throw new IllegalStateException(type, e);
    }
  }

  static List<String> of(CtClass type) throws NotFoundException, BadBytecode {
    CtClass failure = type.getClassPool().get(Throwable.class.getName());
    List<String> found = new ArrayList<>();
    for (MethodInfo method : type.getClassFile2().getMethods()) {
      if (method.getCodeAttribute() == null) {
        continue;
      }
      Frame[] frames = new Analyzer().analyze(type, method);
      CodeIterator code = method.getCodeAttribute().iterator();
      while (code.hasNext()) {
        int at = code.next();
        if (frames[at] != null && frames[at].getTopIndex() >= 0 && becomesText(method, code, at)) {
          CtClass value = frames[at].peek().getCtClass();
          if (value != null && value.subtypeOf(failure)) {
            found.add(
                type.getName()
                    + "."
                    + method.getName()
                    + " puts a "
                    + value.getName()
                    + " into a text");
          }
        }
      }
    }
    return found;
  }

  /** Whether the value on top of the stack goes to {@code String.valueOf} or into an array. */
  private static boolean becomesText(MethodInfo method, CodeIterator code, int at) {
    return switch (code.byteAt(at)) {
      case Opcode.AASTORE -> true;
      case Opcode.INVOKESTATIC -> {
        int called = code.u16bitAt(at + 1);
        yield method.getConstPool().getTag(called) == javassist.bytecode.ConstPool.CONST_Methodref
            && method.getConstPool().getMethodrefClassName(called).equals("java.lang.String")
            && method.getConstPool().getMethodrefName(called).equals("valueOf");
      }
      default -> false;
    };
  }
}
