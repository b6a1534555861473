package io.clusterrecovery.drill.faults;

import io.clusterrecovery.drill.Launch;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine;

/**
 * Runs the built command {@code recover} in this JVM, which saves a JVM's start for each screen.
 */
final class RecoverCommand implements AutoCloseable {
  private final URLClassLoader loader;

  RecoverCommand() throws IOException {
    List<URL> jars = new ArrayList<>();
    try (Stream<Path> files =
        Files.list(Launch.ROOT.resolve("extras/recovery-cli/target/cluster-recovery/lib"))) {
      for (Path jar : files.filter(file -> file.toString().endsWith(".jar")).toList()) {
        jars.add(jar.toUri().toURL());
      }
    }
    this.loader =
        new URLClassLoader(jars.toArray(URL[]::new), RecoverCommand.class.getClassLoader());
  }

  Screen run(String... arguments) {
    StringWriter text = new StringWriter();
    PrintWriter screen = new PrintWriter(text);
    int status = commandLine().setOut(screen).setErr(screen).execute(arguments);
    return new Screen(status, text.toString());
  }

  /** The command's only public method is {@code main}, which ends the JVM. */
  private CommandLine commandLine() {
    try {
      Method factory =
          loader
              .loadClass("io.clusterrecovery.cli.Recover")
              .getDeclaredMethod("commandLine", Path.class);
      factory.setAccessible(true);
      return (CommandLine) factory.invoke(null, Path.of(""));
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot load the command recover", e);
    }
  }

  @Override
  public void close() throws IOException {
    loader.close();
  }
}
