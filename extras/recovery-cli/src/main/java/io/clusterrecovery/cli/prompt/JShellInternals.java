package io.clusterrecovery.cli.prompt;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Optional;
import jdk.jshell.JShell;
import jdk.jshell.spi.ExecutionEnv;

/** Reaches the parts of JShell that have no API. The names are those of JDK 25. */
final class JShellInternals {
  private JShellInternals() {}

  /** The environment is JShell's inner class {@code ExecutionEnvImpl}. */
  static JShell shellOf(ExecutionEnv environment) {
    return (JShell) read(environment, "this$0");
  }

  /** {@return the {@code JShellTool}} The user's input is an inner class of the tool. */
  static Object toolOf(ExecutionEnv environment) {
    return read(environment.userIn(), "this$0");
  }

  /** {@return the tool's {@code ConsoleIOContext}; empty while the tool runs a file} */
  static Optional<Object> findConsole(ExecutionEnv environment) {
    return Optional.ofNullable(read(toolOf(environment), "input"))
        .filter(input -> input.getClass().getSimpleName().equals("ConsoleIOContext"));
  }

  static Object read(Object of, String name) {
    try {
      return open(of, name).get(of);
    } catch (ReflectiveOperationException e) {
      throw unsupported(name, e);
    }
  }

  static void write(Object of, String name, Object value) {
    try {
      open(of, name).set(of, value);
    } catch (ReflectiveOperationException e) {
      throw unsupported(name, e);
    }
  }

  static void call(Object of, String name) {
    try {
      Method method = of.getClass().getDeclaredMethod(name);
      method.setAccessible(true);
      method.invoke(of);
    } catch (ReflectiveOperationException e) {
      throw unsupported(name, e);
    }
  }

  private static Field open(Object of, String name) throws NoSuchFieldException {
    Field field = of.getClass().getDeclaredField(name);
    field.setAccessible(true);
    return field;
  }

  private static IllegalStateException unsupported(String name, Exception cause) {
    return new IllegalStateException(
        "the prompt cannot use '%s' of this Java's JShell. Set JAVA_HOME to a JDK 25"
            .formatted(name),
        cause);
  }
}
