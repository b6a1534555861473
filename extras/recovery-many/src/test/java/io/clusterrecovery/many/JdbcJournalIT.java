package io.clusterrecovery.many;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.spy;
import static org.mockito.Mockito.when;

import io.clusterrecovery.Code;
import io.clusterrecovery.JournalStore;
import io.clusterrecovery.Outcome;
import io.clusterrecovery.Report;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.temporal.JdbcJournal;
import io.clusterrecovery.testkit.internal.release.Release;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.postgresql.ds.PGSimpleDataSource;

// Takes about 25 s: a real PostgreSQL crashes, and ends a stalled transaction after 10 s.
class JdbcJournalIT {
  private static final int WORKERS = 6;

  @TempDir static Path folder;
  private static PostgreSql server;

  private final List<String> done = new ArrayList<>();

  @BeforeAll
  static void startServer() throws Exception {
    server = new PostgreSql(folder);
  }

  @BeforeEach
  void createTable() throws Exception {
    server.execute("DROP TABLE IF EXISTS cluster_recovery_journal");
    JdbcJournal.createTable(server.database());
  }

  @AfterAll
  static void endServer() throws IOException {
    server.close();
  }

  @Test
  void append_onlyAtTheEndOfItsOwnJournal_keepsEachLineAsItIs() throws IOException {
    String odd = "'; ü 😀 \\ ? " + "x".repeat(1_000_000);

    assertThat(journal("a").append(0, "begun")).isTrue();
    assertThat(journal("a").append(1, odd)).isTrue();
    assertThat(journal("a").append(1, "late")).isFalse();
    assertThat(journal("a").append(3, "early")).isFalse();

    assertThat(journal("a").read()).containsExactly("begun", odd);
    assertThat(journal("b").read()).isEmpty();
  }

  @Test
  void append_workersAtTheSameTime_oneWritesEachLine() throws Exception {
    for (int line = 0; line < 5; line++) {
      int expected = line;
      assertThat(together(() -> journal("a").append(expected, "line"))).containsOnlyOnce(true);
    }
    assertThat(journal("a").read()).hasSize(5);
  }

  @Test
  void createTable_workersStartAtTheSameTime_allSucceed() throws Exception {
    server.execute("DROP TABLE cluster_recovery_journal");

    List<Boolean> empty =
        together(() -> {
          JdbcJournal.createTable(server.database());
          return journal("a").read().isEmpty();
        });

    assertThat(empty).hasSize(WORKERS).containsOnly(true);
  }

  @Test
  void createTable_userWhoMayOnlySelectAndInsert_works() throws Exception {
    server.execute(
        "CREATE USER modest PASSWORD '%s'; GRANT SELECT, INSERT ON cluster_recovery_journal TO modest"
            .formatted(PostgreSql.PASSWORD));
    PGSimpleDataSource modest = server.database();
    modest.setUser("modest");

    JdbcJournal.createTable(modest);

    assertThat(JdbcJournal.in(modest, "a").append(0, "begun")).isTrue();
  }

  static List<Release> releases() {
    return Release.THIRD.andLater();
  }

  @ParameterizedTest
  @MethodSource("releases")
  @Tag("released")
  void resume_tableAndRunOfARelease_isDone(Release release) throws Exception {
    server.execute("DROP TABLE cluster_recovery_journal");
    List<URL> classes = new ArrayList<>();
    classes.add(TwoChanges.class.getProtectionDomain().getCodeSource().getLocation());
    for (Path jar : release.jars()) {
      classes.add(jar.toUri().toURL());
    }
    Object run;
    try (URLClassLoader released =
        new URLClassLoader(classes.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
      run =
          released
              .loadClass(TwoChanges.class.getName())
              .getMethod("begin", DataSource.class)
              .invoke(null, server.database());
    }

    JdbcJournal.createTable(server.database());
    Report report = book("today", () -> {}).resume().orThrow();

    assertThat(report.run().toString()).isEqualTo(run);
    assertThat(done).containsExactly("today: first", "today: second");
  }

  @Test
  void run_workerIsReplacedMeanwhile_stopsBeforeItsNextChange() {
    Report replaced =
        book(
                "slow",
                () ->
                    assertThat(book("quick", () -> {}).resume().outcome()).isEqualTo(Outcome.DONE))
            .run();

    assertThat(requireNonNull(replaced.failure()).code()).isEqualTo(Code.JOURNAL_LOCKED);
    assertThat(done).containsExactly("quick: first", "quick: second", "slow: first");
  }

  @Test
  void append_earlierWorkerStallsBeforeItsCommit_successorWritesTheLine() throws Exception {
    Connection stalling = spy(server.database().getConnection());
    doAnswer(
            commit -> {
              assertThat(journal("a").append(0, "successor")).isTrue();
              return commit.callRealMethod();
            })
        .when(stalling)
        .commit();
    DataSource database = mock(DataSource.class);
    when(database.getConnection()).thenReturn(stalling);

    assertThatThrownBy(() -> JdbcJournal.in(database, "a").append(0, "stalled"))
        .isInstanceOf(IOException.class);

    assertThat(journal("a").read()).containsExactly("successor");
  }

  @Test
  void append_serverCrashesAfterIt_keepsTheLine() throws Exception {
    server.execute("CHECKPOINT");
    assertThat(journal("a").append(0, "begun")).isTrue();

    server.crash();
    try {
      assertThatThrownBy(() -> journal("a").append(1, "lost")).isInstanceOf(IOException.class);
    } finally {
      server.start();
    }

    assertThat(journal("a").read()).containsExactly("begun");
  }

  @Test
  void append_interruptedThread_stillWrites() throws IOException {
    PGSimpleDataSource limited = server.database();
    limited.setLoginTimeout(20);
    Thread.currentThread().interrupt();
    try {
      assertThat(JdbcJournal.in(limited, "a").append(0, "interrupted")).isTrue();
    } finally {
      assertThat(Thread.interrupted()).isTrue();
    }
  }

  @Test
  void append_serverQuotesTheRow_failureHoldsNoSecret() throws Exception {
    server.execute("ALTER TABLE cluster_recovery_journal ADD CHECK (line > 1)");

    assertThatThrownBy(() -> journal("a").append(0, "token-d4735e3a"))
        .hasNoCause()
        .hasMessageContaining("check constraint")
        .hasMessageNotContaining("token-d4735e3a");
    assertThat(journal("a").toString()).doesNotContain(PostgreSql.PASSWORD);
  }

  @Test
  void worker_wrongPassword_endsWithAdviceAndWithoutThePassword() throws IOException {
    Path sites = Files.createDirectory(folder.resolve("sites"));
    Files.writeString(sites.resolve("shop.yaml"), "platform: systemd\nmasters: {a: 127.0.0.1}\n");
    ByteArrayOutputStream screen = new ByteArrayOutputStream();

    int status =
        WorkerCommand.start(
            List.of(
                "worker",
                "--sites=" + sites,
                "--journal=" + server.url(),
                "--server=127.0.0.1:" + Programs.freePort()),
            Map.of("PGPASSWORD", "wrong-4e074085"),
            new PrintStream(screen, true, UTF_8));

    assertThat(status).isEqualTo(5);
    assertThat(screen.toString(UTF_8).replaceAll("\\s+", " "))
        .contains("authentication failed", "PGPASSWORD")
        .doesNotContain("wrong-4e074085");
  }

  private static JournalStore journal(String name) {
    return JdbcJournal.in(server.database(), name);
  }

  private static List<Boolean> together(Callable<Boolean> work) throws Exception {
    CyclicBarrier start = new CyclicBarrier(WORKERS);
    Callable<Boolean> worker =
        () -> {
          start.await(1, TimeUnit.MINUTES);
          return work.call();
        };
    ExecutorService threads = Executors.newFixedThreadPool(WORKERS);
    try {
      List<Boolean> results = new ArrayList<>();
      for (Future<Boolean> each : threads.invokeAll(Collections.nCopies(WORKERS, worker))) {
        results.add(each.get());
      }
      return results;
    } finally {
      threads.shutdown();
    }
  }

  private Runbook book(String worker, Runnable duringTheFirstChange) {
    return TwoChanges.book(journal("a"), worker, duringTheFirstChange, done);
  }
}
