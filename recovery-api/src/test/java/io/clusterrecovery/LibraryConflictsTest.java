package io.clusterrecovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A client that was compiled against version 2 of a library meets version 1. */
class LibraryConflictsTest {
  @TempDir static Path folder;

  @BeforeAll
  static void buildJars() throws IOException {
    jar("core-1", "package core; public class Api {}");
    jar(
        "core-2",
        "package core; public class Api { public static void added() {} public static class Added {} }");
    jar(
        "client-2",
        """
        package client;
        public class Api {
          public static class Method implements Runnable { public void run() { core.Api.added(); } }
          public static class Type implements Runnable { public void run() { new core.Api.Added(); } }
          public static class Start implements Runnable { public void run() { new Holder(); } }
          static class Holder { static { core.Api.added(); } }
        }
        """);
  }

  @ParameterizedTest
  @ValueSource(strings = {"Method", "Type", "Start"})
  void plan_olderLibrary_namesBothJarsUntilItIsRaised(String use) throws Exception {
    with(
        "core-1",
        use,
        client -> {
          List<Refusal> refusals = step(client, () -> {}).plan().refusals();

          assertThat(refusals).extracting(Refusal::code).containsExactly(Code.LIBRARY_CONFLICT);
          assertThat(refusals.get(0).found()).contains("client-2.jar, core-1.jar");
          assertThat(step(client, () -> {}).plan().refusals())
              .as("the second plan")
              .isEqualTo(refusals);
        });
    with("core-2", use, client -> assertThat(step(client, () -> {}).plan().refusals()).isEmpty());
  }

  @Test
  void carryOut_conflictThatOnlyTheActMeets_hasTheSameCode() throws Exception {
    with(
        "core-1",
        "Method",
        client ->
            assertThatThrownBy(() -> RunContext.standalone().carryOut(step(() -> {}, client)))
                .isInstanceOfSatisfying(
                    RecoveryException.class,
                    e -> assertThat(e.code()).isEqualTo(Code.LIBRARY_CONFLICT)));
  }

  @Test
  void plan_initialiserWithABug_isNoConflict() {
    Error bug = new ExceptionInInitializerError(new IllegalStateException("bug"));

    assertThatThrownBy(
            step(
                    () -> {
                      throw bug;
                    },
                    () -> {})
                ::plan)
        .isSameAs(bug);
  }

  private static RecoveryStep<Boolean> step(Runnable look, Runnable act) {
    return new TestStep<>(
        "use the client",
        run -> {
          look.run();
          return new Prepared<>(
              Plan.of("use the client", "server").build(),
              acting -> {
                act.run();
                return true;
              });
        });
  }

  private static void with(String core, String use, Consumer<Runnable> test) throws Exception {
    URL[] jars = {
      folder.resolve("client-2.jar").toUri().toURL(), folder.resolve(core + ".jar").toUri().toURL()
    };
    ClassLoader before = Thread.currentThread().getContextClassLoader();
    try (URLClassLoader application = new URLClassLoader(jars)) {
      Thread.currentThread().setContextClassLoader(application);
      test.accept(
          application
              .loadClass("client.Api$" + use)
              .asSubclass(Runnable.class)
              .getConstructor()
              .newInstance());
    } finally {
      Thread.currentThread().setContextClassLoader(before);
    }
  }

  private static void jar(String name, String source) throws IOException {
    String classes = folder.resolve(name).toString();
    Path file = Files.writeString(folder.resolve("Api.java"), source);
    run("javac", "-cp", folder.resolve("core-2.jar").toString(), "-d", classes, file.toString());
    run("jar", "cf", classes + ".jar", "-C", classes, ".");
  }

  private static void run(String tool, String... arguments) {
    assertThat(ToolProvider.findFirst(tool).orElseThrow().run(System.out, System.err, arguments))
        .isZero();
  }
}
