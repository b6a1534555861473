package io.clusterrecovery.testkit.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.testkit.internal.machine.Await;
import io.clusterrecovery.testkit.queue.Selection.Suite;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With small test classes that need no lab, compiled here, each in a JVM of its own. */
@Tag("rest")
class LabTestsTest {
  private static final Path JVM = Path.of(System.getProperty("java.home"), "bin", "java");
  private static final Selection USUAL = new Selection(Suite.FIXED);
  private static final Duration LIMIT = Duration.ofMinutes(5);

  private final ByteArrayOutputStream written = new ByteArrayOutputStream();
  private final PrintStream screen = new PrintStream(written, true, StandardCharsets.UTF_8);
  private final Forks forks = new Forks(JVM, LIMIT);

  @TempDir Path root;

  @BeforeEach
  void makeModule() throws IOException {
    write("pom.xml", "");
    write("target/test-classpath", System.getProperty("java.class.path"));
    Files.createDirectories(root.resolve("sample/target/test-classes"));
  }

  @Test
  void run_allHold_runsEachInItsModuleAndLeavesLongOnesOut() throws Exception {
    add(
        "QuickIT",
        "@Test void a() { mark(\"quick\"); } @Test @Tag(\"long\") void b() { mark(\"b\"); }");
    addTagged("LongIT", "@Test void a() { mark(\"long\"); }");

    assertThat(new LabTests(root, USUAL, forks, Passed.NONE, screen).run()).isTrue();

    assertThat(root.resolve("sample/quick")).exists();
    assertThat(root.resolve("sample/b")).doesNotExist();
    assertThat(root.resolve("sample/long")).doesNotExist();
    assertThat(screen()).contains("1 classes", "  1/1  ok ").doesNotContain("LongIT", "FAILED");
  }

  @Test
  void run_oneFails_runsTheOthersAndShowsItsEnd() throws Exception {
    add("BadIT", "@Test void a() { throw new AssertionError(\"the reason\"); }");
    add("GoodIT", "@Test void a() { mark(\"good\"); }");

    assertThat(new LabTests(root, USUAL, forks, Passed.NONE, screen).run()).isFalse();

    assertThat(root.resolve("sample/good")).exists();
    assertThat(screen())
        .containsPattern("/2  FAILED +\\d+ s  sample    BadIT")
        .containsPattern("  \\| .*the reason")
        .contains("sample/target/lab-tests/BadIT.txt");
    assertThat(screen().lines().filter(line -> line.matches(" *\\d+/2 .*")))
        .hasSize(2)
        .allMatch(line -> line.length() <= 80);
    String last = screen().substring(screen().indexOf("Tests that failed"));
    assertThat(last).contains("BadIT.txt", "a() :: FAILED", "the reason", "BadIT.java:2");
    assertThat(last.lines()).hasSizeLessThanOrEqualTo(15);
  }

  @Test
  void run_twoFailInOneClass_namesBoth() throws Exception {
    add("BadIT", "@Test void a() { throw new Error(); } @Test void b() { throw new Error(); }");

    assertThat(new LabTests(root, USUAL, forks, Passed.NONE, screen).run()).isFalse();

    assertThat(screen()).contains("2 tests failed:\n", "\n  BadIT > a()\n", "\n  BadIT > b()\n");
  }

  @Test
  void run_classWithoutTests_fails() throws Exception {
    add("EmptyIT", "");

    assertThat(new LabTests(root, USUAL, forks, Passed.NONE, screen).run()).isFalse();
  }

  @Test
  void run_classDoesNotEnd_isEndedAndFails() throws Exception {
    add("EndlessIT", "@Test void endless() throws Exception { Thread.currentThread().join(); }");
    Forks impatient = new Forks(JVM, Duration.ofSeconds(1));

    assertThat(new LabTests(root, USUAL, impatient, Passed.NONE, screen).run()).isFalse();

    assertThat(root.resolve("sample/target/lab-tests/EndlessIT.txt"))
        .content()
        .contains("It was ended since it took over");
    assertThat(screen())
        .endsWith("It was ended since it took over 1 seconds.\nFailed: sample EndlessIT\n");
  }

  @Test
  void run_forksClosed_startsNothingAndIsSilent() throws Exception {
    add("QuickIT", "@Test void a() { mark(\"quick\"); }");
    forks.close();

    assertThat(new LabTests(root, USUAL, forks, Passed.NONE, screen).run()).isFalse();

    assertThat(root.resolve("sample/quick")).doesNotExist();
    assertThat(screen()).doesNotContain("QuickIT");
  }

  @Test
  void close_oneRuns_isEndedInOrderAndNotCalledFailed() throws Exception {
    add(
        "EndlessIT",
        "@Test void endless() throws Exception {"
            + " Runtime.getRuntime().addShutdownHook(new Thread(() -> mark(\"ended\")));"
            + " mark(\"begun\"); Thread.currentThread().join(); }");
    CompletableFuture<Boolean> run = CompletableFuture.supplyAsync(this::runQuick);
    Path begun = root.resolve("sample/begun");
    Await.until("there is " + begun, LIMIT, () -> Files.exists(begun));

    forks.close();

    assertThat(run.get(LIMIT.toSeconds(), TimeUnit.SECONDS)).isFalse();
    assertThat(root.resolve("sample/ended")).exists();
    assertThat(screen()).doesNotContain("EndlessIT");
  }

  private boolean runQuick() {
    try {
      return new LabTests(root, USUAL, forks, Passed.NONE, screen).run();
    } catch (IOException | InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  @Test
  void run_withoutLab_showsUnitTestsOnly() throws Exception {
    Selection withoutLab = new Selection(Suite.FIXED, Set.of("lab"), Set.of());
    add("QuickIT", "@Test void a() { mark(\"quick\"); }");
    compile("UnitTest", "@Tag(\"rest\")", "@Test void a() throws Exception { Thread.sleep(600); }");

    assertThat(new LabTests(root, withoutLab, forks, Passed.NONE, screen).run()).isTrue();

    assertThat(root.resolve("sample/quick")).doesNotExist();
    assertThat(screen()).containsPattern("[1-9]\\d* s  UnitTest");
  }

  @Test
  void run_classWithRounds_getsAllOfThemOnlyInTheLongRun() throws Exception {
    compile(
        "GeneratedTest",
        "@Tag(\"rounds\") @Tag(\"rest\")\n",
        "@Test void a() { mark(\"all-\" + Boolean.getBoolean(\"allRounds\")); }");

    assertThat(new LabTests(root, USUAL, forks, Passed.NONE, screen).run()).isTrue();

    assertThat(root.resolve("sample/all-false")).exists();
    assertThat(new LabTests(root, new Selection(Suite.LONG), forks, Passed.NONE, screen).run())
        .isTrue();
    assertThat(root.resolve("sample/all-true")).exists();
  }

  /** A heavy class waits for the usual one, and fails if the other has its file meanwhile. */
  @Test
  void run_heavyClasses_runBesideOthersButNotEachOther() throws Exception {
    for (String name : List.of("FirstIT", "SecondIT")) {
      compile(
          name,
          "@Tag(\"heavy\")\n",
          """
          @Test @Timeout(120) void a() throws Exception {
            mark("heavy");
            while (!new java.io.File("usual").exists()) Thread.sleep(20);
            new java.io.File("heavy").delete();
          }\
          """);
    }
    add(
        "UsualIT",
        """
        @Test @Timeout(120) void a() throws Exception {
          while (!new java.io.File("heavy").exists()) Thread.sleep(20);
          mark("usual");
        }\
        """);

    assertThat(new LabTests(root, new Selection(Suite.FIXED), forks, Passed.NONE, screen).run())
        .as(this::screen)
        .isTrue();
  }

  @Test
  void run_resumed_leavesOutOnlyWhatHasPassedWithTheseOptions() throws Exception {
    add("OnceIT", "@Test void failsTheSecondTime() { mark(\"once\"); }");
    Optional<Path> folder = Optional.of(root.resolve("passed"));
    LabTests anew = new LabTests(root, USUAL, forks, new Passed(folder, false), screen);
    Passed passed = new Passed(folder, true);
    LabTests resumed = new LabTests(root, USUAL, forks, passed, screen);
    Selection withLong = new Selection(Suite.LONG, Set.of(), Set.of("OnceIT"));

    assertThat(anew.run()).isTrue();
    assertThat(resumed.run()).isTrue();
    assertThat(screen()).contains("Passed before, left out: sample OnceIT");
    assertThat(new LabTests(root, withLong, forks, passed, screen).run()).isFalse();
    assertThat(anew.run()).isFalse();
    assertThat(resumed.run()).as("after it has failed").isFalse();
  }

  @Test
  void classesIn_tagsInAnySpelling_areThoseThatJUnitSees() throws IOException {
    compile(
        "TaggedTest",
        "/*\n@Tag(\"alone\")\n*/ @Tags(@Tag(\"re\" + \"st\"))",
        "@Nested class Inner { @Test @Tag(\"long\") void a() {} }");

    LabClass found = Discovery.classesIn(root, Set.of()).get(0);

    assertThat(found.tags()).containsExactly("rest");
    assertThat(found.testTags()).containsExactlyInAnyOrder("rest", "long");
  }

  private void add(String name, String body) throws IOException {
    compile(name, "", body);
  }

  private void addTagged(String name, String body) throws IOException {
    compile(name, "@Tag(\"long\")\n", body);
  }

  private void compile(String name, String tag, String body) throws IOException {
    String mark =
        "void mark(String file) {"
            + " try { java.nio.file.Files.createFile(java.nio.file.Path.of(file)); }"
            + " catch (java.io.IOException e) { throw new AssertionError(e); } }";
    String source =
        "import org.junit.jupiter.api.*;\n%sclass %s { %s %s }".formatted(tag, name, body, mark);
    File file = write("src/test/java/" + name + ".java", source).toFile();
    String classes = root.resolve("sample/target/test-classes").toString();
    String classPath = System.getProperty("java.class.path");
    List<String> arguments =
        List.of("-proc:none", "-d", classes, "-cp", classPath, file.toString());
    int status =
        ToolProvider.getSystemJavaCompiler()
            .run(null, null, null, arguments.toArray(String[]::new));
    assertThat(status).isZero();
  }

  private Path write(String file, String text) throws IOException {
    Path path = root.resolve("sample").resolve(file);
    Files.createDirectories(path.getParent());
    return Files.writeString(path, text);
  }

  private String screen() {
    return written.toString(StandardCharsets.UTF_8);
  }
}
