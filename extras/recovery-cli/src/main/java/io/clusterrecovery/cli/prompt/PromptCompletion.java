package io.clusterrecovery.cli.prompt;

import static java.util.concurrent.TimeUnit.SECONDS;

import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.slf4j.LoggerFactory;

/**
 * JShell's completion, adapted to the SDK by two fields of JShell's own. Without them, Tab works as
 * JShell means it to.
 */
final class PromptCompletion {
  private static final String ANALYSIS = "jdk.jshell.SourceCodeAnalysisImpl";
  private static final int LATEST_INDEX_SECONDS = 3;
  private static final CompletableFuture<Boolean> ANSWERED = new CompletableFuture<>();

  private PromptCompletion() {}

  /** Lets Tab show the comments of these sources. By itself, JShell knows only those of the JDK. */
  static void comments(Path sources) {
    if (Files.isDirectory(sources)) {
      adapt(() -> field("availableSourcesOverride").set(null, List.of(sources)));
    }
  }

  /**
   * Has JShell list the classes of all jars after the first answer, or after three seconds. JShell
   * would begin at once, and take the processor from the compiler that the first answer needs.
   */
  static void indexAfterFirstAnswer() {
    adapt(() ->
        ((Executor) field("INDEXER").get(null))
            .execute(ANSWERED.completeOnTimeout(false, LATEST_INDEX_SECONDS, SECONDS)::join));
  }

  /** Says that the first answer is there. */
  static void answered() {
    ANSWERED.complete(true);
  }

  private static Field field(String name) throws ReflectiveOperationException {
    Field field = Class.forName(ANALYSIS).getDeclaredField(name);
    field.setAccessible(true);
    return field;
  }

  private static void adapt(Adaptation adaptation) {
    try {
      adaptation.run();
    } catch (ReflectiveOperationException | RuntimeException e) {
      LoggerFactory.getLogger(PromptCompletion.class).debug("Tab works as in jshell", e);
    }
  }

  /** One change of JShell's fields. */
  private interface Adaptation {
    void run() throws ReflectiveOperationException;
  }
}
