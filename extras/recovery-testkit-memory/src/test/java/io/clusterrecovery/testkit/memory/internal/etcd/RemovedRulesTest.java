package io.clusterrecovery.testkit.memory.internal.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import net.bytebuddy.ByteBuddy;
import net.bytebuddy.asm.Advice;
import net.bytebuddy.description.type.TypeDescription;
import net.bytebuddy.dynamic.ClassFileLocator;
import net.bytebuddy.implementation.bytecode.assign.Assigner;
import net.bytebuddy.matcher.ElementMatchers;
import net.bytebuddy.pool.TypePool;
import org.jspecify.annotations.NullUnmarked;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Takes one safety rule out of the SDK at a time, and requires that the oracles flag a story that
 * is clean with it. A clean search says little about a rule whose absence no story shows. The SDK
 * has no switch for this, so a class loader of its own stubs the methods.
 */
// Takes about 15 s: it loads the SDK again, and plays each story twice.
@Tag("simulation")
@NullUnmarked
class RemovedRulesTest {
  private static final String PACKAGE = "io.clusterrecovery.etcd.internal.";

  /** The answer of a method that returns nothing. */
  private static final String VOID = "";

  private static StubbingLoader loader;

  /**
   * A rule, and the story that misses it.
   *
   * @param stubs the methods, each with what it returns instead
   */
  record Removal(String rule, Map<String, Object> stubs, String story, String violation) {
    @Override
    public String toString() {
      return rule;
    }
  }

  static Stream<Removal> removals() {
    return Stream.of(
        new Removal(
            "the replay of the log",
            Map.of("memberdata.HostDatabase.consistentIndex", Long.MAX_VALUE),
            "3: write; crash abc; on a; own a lost=bc",
            "the plan of own has not named lost writes"),
        new Removal(
            "the old cluster's id",
            Map.of("restore.OldClusterRules.findOrRecall", Optional.empty()),
            "3: snap; off bc; restore a lost=bc; on bc",
            "old members serve within reach of the restored cluster"),
        new Removal(
            "the proof before the start",
            Map.of("restore.RestoreProof.requireNoneBeforeStart", VOID),
            "3: off bc; own a lost=bc @2 on bc",
            "restored data has started beside returned members"),
        new Removal(
            "the login to lost hosts",
            Map.of("members.PlaceObserver.askByLogin", Optional.empty()),
            "3: cut a; off bc; own a lost=bc @2 on bc",
            "restored data has started beside returned members"),
        new Removal(
            "the rollback's comparison",
            Map.of("restore.FenceUndo.keepRivals", VOID),
            "3: off bc; own a lost=bc @4 kill; on bc; refound b; write; rollback",
            "one more cluster takes writes"),
        new Removal(
            "the rollback's check for writes",
            Map.of("restore.RollbackRules.isPassing", true),
            "3: off bc; own a lost=bc; write; rollback",
            "the rollback has lost writes"),
        new Removal(
            "the rollback's proof",
            Map.of("restore.RollbackProof.requireNoneBack", VOID),
            "RUNNING SELF_FOUNDED_IN_USE RUNNING: off bc; own a lost=bc @4 kill; on c; rollback @1 on b",
            "one more cluster takes writes"),
        new Removal(
            "the stopped survivor's revision",
            Map.of("restore.OldDataWatch.stoppedRevision", 0L),
            "3: oneway; snap; write; off bc; restore a lost=bc @3 freeze; on bc; write; off bc; wake",
            "a restore has lost writes that came after its plan"),
        new Removal(
            "the fenced hosts' revisions",
            Map.of("restore.MemberData.readOthersAgain", Map.of()),
            "2: force b; stop b; own a lost=b @1 freeze; boot b; write; wake",
            "a restore has lost writes that came after its plan"),
        new Removal(
            "a returned host's other history",
            Map.of("restore.OldDataWatch.markOtherHistories", VOID),
            "3: oneway; off ac; restore b lost=ac; rewind b lost=ac @4 kill; on ac; write; stop ac; resume",
            "a restore has lost writes that came after its plan"),
        new Removal(
            "the look from new hosts",
            Map.of("restore.GrowthProof.findFromJoining", List.of()),
            "3: oneway; off bc; restore a lost=bc; cut a; on bc; add f through=a call=readme",
            "a restored cluster has grown beside the old one"),
        new Removal(
            "a host in use",
            Map.of("history.InUseRules.beside", List.of()),
            "3: off bc; neighbour fxy; neighbour-stop; own a lost=bc new=fg keep=a",
            "the neighbour was changed"),
        new Removal(
            "the discard's guard",
            Map.of("history.DiscardRules.mayDiscard", true),
            "3: discard abc",
            "a discard gives up a serving cluster with writes, and keeps no other"),
        new Removal(
            "the proof after an earlier restore",
            Map.of("restore.RestoreProof.tellOfEarlierRestore", VOID),
            "3: oneway; off bc; restore a lost=bc; on bc; again",
            "the plan of restore has not foreseen LOST_MEMBER_ALIVE in a RUN"),
        new Removal(
            "the proof before a growth",
            Map.of("restore.GrowthProof.findRunning", List.of()),
            "3: oneway; off bc; restore a lost=bc; on bc; add f through=a lost=bc call=names",
            "a restored cluster has grown beside the old one"),
        new Removal(
            "the watch until the run's end",
            Map.of("restore.ReturnWatch.findRefusal", Optional.empty()),
            "3: oneway; off bc; restore a lost=bc new=fg @13 on bc",
            "a success beside the old cluster"),
        new Removal(
            "the watch before a change of DNS",
            Map.of("restore.RestoreProof.keepWatch", VOID),
            "3: oneway; off bc; restore a lost=bc new=fg @7 on bc",
            "DNS has moved beside the old cluster"),
        new Removal(
            "the SSH ports of lost members",
            Map.of("members.HostsWithoutLogin.findOn", Optional.empty()),
            "3: stop bc; own a lost=bc call=names",
            "restored data has started beside a lost host that is on"),
        new Removal(
            "the diagnosis of the old places",
            Map.of("diagnosis.OldClusterObserver.findServing", List.of()),
            "3: oneway; off bc; restore a lost=bc new=fg; on bc; diagnose",
            "a broken cluster is called healthy"),
        new Removal(
            "the inherited list",
            Map.of("restore.SupersededPlaces.handOnTo", VOID),
            "3: oneway; off ab; restore c lost=ab new=fg; remove c; wipe cf; on ab; own g lost=cf",
            "one more cluster takes writes"),
        new Removal(
            "a restore by hand on old hosts",
            Map.of("members.Places.isRestoredAt", false),
            "RUNNING RUNNING FOREIGN: off bc; own a lost=bc new=fg; on c; log af; finish",
            "one more cluster takes writes"),
        new Removal(
            "the survivor's old address",
            Map.of("restore.RestorePlaces.ofOldAddresses", List.of()),
            "1: reuse a; restore a call=hosts",
            "restored data has started beside the old host of the same name"));
  }

  @BeforeAll
  static void loadAgain() throws IOException {
    List<URL> urls = new ArrayList<>();
    for (String path : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      urls.add(Path.of(path).toUri().toURL());
    }
    loader = new StubbingLoader(urls.toArray(URL[]::new));
  }

  @AfterAll
  static void close() throws IOException {
    loader.close();
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("removals")
  void story_withoutOneRule_isFlagged(Removal removal) throws ReflectiveOperationException {
    for (String stub : removal.stubs().keySet()) {
      assertThat(Class.forName(classOf(stub)).getDeclaredMethods())
          .as("the method %s; if its rule has moved, name the new place", stub)
          .anyMatch(method -> stub.endsWith("." + method.getName()));
    }

    assertThat(play(removal.story(), Map.of())).as("with " + removal).isEmpty();
    assertThat(play(removal.story(), removal.stubs()))
        .as("without " + removal)
        .map(Story::kindOf)
        .contains(removal.violation());
  }

  @SuppressWarnings("unchecked") // Player implements this type.
  private static List<String> play(String story, Map<String, Object> stubs)
      throws ReflectiveOperationException {
    ClassLoader own = Thread.currentThread().getContextClassLoader();
    Thread.currentThread().setContextClassLoader(loader);
    Stubs.active = stubs;
    try {
      return ((Function<String, List<String>>)
              loader.loadClass(Player.class.getName()).getConstructor().newInstance())
          .apply(story);
    } finally {
      Thread.currentThread().setContextClassLoader(own);
    }
  }

  private static String classOf(String stub) {
    return PACKAGE + stub.substring(0, stub.lastIndexOf('.'));
  }

  /** Gives the violations of a story, within the other class loader. */
  public static final class Player implements Function<String, List<String>> {
    @Override
    public List<String> apply(String story) {
      return Story.parse(story).play().violations();
    }
  }

  /** Both class loaders share it. Byte Buddy copies its two advices into each stubbed method. */
  public static final class Stubs {
    private static volatile Map<String, Object> active = Map.of();

    private Stubs() {}

    /** {@return what this method returns instead; null while it runs as it is} */
    public static Object answerOf(String method) {
      return active.get(method.substring(PACKAGE.length()));
    }

    @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
    static Object enter(@Advice.Origin("#t.#m") String method) {
      return answerOf(method);
    }

    @Advice.OnMethodExit
    @SuppressWarnings("UnusedVariable") // Byte Buddy returns what is assigned.
    static void exit(
        @Advice.Enter Object answer,
        @Advice.Return(readOnly = false, typing = Assigner.Typing.DYNAMIC) Object returned) {
      if (answer != null) {
        returned = answer;
      }
    }
  }

  /** Loads the project's classes again, and takes the libraries from the test's own loader. */
  private static final class StubbingLoader extends URLClassLoader {
    StubbingLoader(URL[] urls) {
      super(urls, RemovedRulesTest.class.getClassLoader());
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
      if (!name.startsWith("io.clusterrecovery.") || name.equals(Stubs.class.getName())) {
        return super.loadClass(name, resolve);
      }
      synchronized (getClassLoadingLock(name)) {
        Class<?> loaded = findLoadedClass(name);
        return loaded == null ? findClass(name) : loaded;
      }
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
      String[] methods =
          removals()
              .flatMap(removal -> removal.stubs().keySet().stream())
              .filter(stub -> classOf(stub).equals(name))
              .map(stub -> stub.substring(stub.lastIndexOf('.') + 1))
              .toArray(String[]::new);
      if (methods.length == 0) {
        return super.findClass(name);
      }
      ClassFileLocator files = ClassFileLocator.ForClassLoader.of(getParent());
      TypeDescription type = TypePool.Default.of(files).describe(name).resolve();
      byte[] code =
          new ByteBuddy()
              .decorate(type, files)
              .visit(Advice.to(Stubs.class).on(ElementMatchers.namedOneOf(methods)))
              .make()
              .getBytes();
      return defineClass(name, code, 0, code.length);
    }
  }
}
