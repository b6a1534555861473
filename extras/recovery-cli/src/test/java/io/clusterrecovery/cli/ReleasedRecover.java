package io.clusterrecovery.cli;

import io.clusterrecovery.testkit.internal.release.Release;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine;

/** The classes of the released command, beside today's in one JVM. Both share picocli alone. */
final class ReleasedRecover implements AutoCloseable {
  private final URLClassLoader classes;

  ReleasedRecover(Release release) throws IOException {
    List<URL> jars = new ArrayList<>();
    for (Path jar : release.jars()) {
      jars.add(jar.toUri().toURL());
    }
    classes = new URLClassLoader(jars.toArray(URL[]::new), new OnlyPicocli());
  }

  /** {@return the released command, typed in that folder} */
  CommandLine commandLine(Path folder) throws ReflectiveOperationException {
    return (CommandLine) call(Recover.class, "commandLine", folder);
  }

  /** {@return the released class of the same name} */
  Class<?> released(Class<?> today) throws ClassNotFoundException {
    return classes.loadClass(today.getName());
  }

  /** {@return the result of a static method of the released class} */
  Object call(Class<?> today, String name, Path argument) throws ReflectiveOperationException {
    Method method = released(today).getDeclaredMethod(name, Path.class);
    method.setAccessible(true);
    // Java looks for the platforms among the classes of the thread.
    ClassLoader before = Thread.currentThread().getContextClassLoader();
    Thread.currentThread().setContextClassLoader(classes);
    try {
      return method.invoke(null, argument);
    } finally {
      Thread.currentThread().setContextClassLoader(before);
    }
  }

  @Override
  public void close() throws IOException {
    classes.close();
  }

  private static final class OnlyPicocli extends ClassLoader {
    OnlyPicocli() {
      super(getPlatformClassLoader());
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
      return name.startsWith("picocli.")
          ? CommandLine.class.getClassLoader().loadClass(name)
          : super.findClass(name);
    }
  }
}
