package io.clusterrecovery.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Code;
import io.clusterrecovery.Hazard;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.Report;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.internal.shared.threads.DefaultClock;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.site.Remedy;
import io.clusterrecovery.temporal.Approval;
import io.clusterrecovery.temporal.ClusterSite;
import io.clusterrecovery.temporal.ClusterStatus;
import io.clusterrecovery.temporal.ManyRecoveries;
import io.clusterrecovery.temporal.RecoveryRequest;
import io.clusterrecovery.temporal.RecoveryWorker;
import io.temporal.testing.TestWorkflowEnvironment;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine.Command;

/**
 * Each kind of hazard through each entrance: no harm without consent, and no second question with
 * it. Only this module has all entrances, and those of {@code recover} are hidden in its package.
 */
// Takes about 50 s: each kind is played through eight entrances, one with a server of Temporal.
@Tag("rest")
@Isolated("it types on the standard input")
class HazardsTest {
  private static final Duration APPROVAL_LIMIT = Duration.ofMinutes(1);

  @TempDir Path folder;
  private final ByteArrayOutputStream screen = new ByteArrayOutputStream();
  private final InputStream in = System.in;
  private final PrintStream out = System.out;
  private final Properties properties = (Properties) System.getProperties().clone();

  enum Entrance {
    OPERATION,
    RUNBOOK,
    REMEDY,
    PROMPT,
    RUNBOOK_AT_THE_PROMPT,
    RECOVER_AT_A_TERMINAL,
    RECOVER_IN_A_SCRIPT,
    TEMPORAL
  }

  @BeforeEach
  void sitDown() {
    System.setProperty("user.home", folder.toString());
    System.setOut(new PrintStream(screen, true, UTF_8));
  }

  @AfterEach
  void getUp() {
    System.setIn(in);
    System.setOut(out);
    System.setProperties(properties);
  }

  static Stream<Hazard.Kind> kinds() {
    return Stream.of(Hazard.Kind.values()).filter(Danger::isPlayed);
  }

  static Stream<Arguments> rows() {
    return kinds()
        .flatMap(kind -> Stream.of(Entrance.values()).map(way -> Arguments.of(kind, way)));
  }

  @ParameterizedTest
  @MethodSource("rows")
  void hazard_byEachEntrance_doesHarmOnlyWithConsent(Hazard.Kind kind, Entrance entrance) {
    Danger danger = Danger.of(kind, folder);
    List<Hazard> ahead = danger.whole().build().plan().hazards();
    assertThat(ahead).extracting(Hazard::kind).containsExactly(kind);

    boolean quorum = danger.cluster().hasQuorum();

    String told = enter(entrance, danger, false) + screen.toString(UTF_8);

    assertThat(danger.harmed().getAsBoolean()).as(told).isFalse();
    assertThat(danger.cluster().hasQuorum()).as("no restore has come first").isEqualTo(quorum);
    assertThat(told).containsIgnoringWhitespaces(ahead.get(0).danger().split("[.] ", -1)[0]);

    told = enter(entrance, danger, true) + screen.toString(UTF_8);

    assertThat(danger.harmed().getAsBoolean()).as(told).isTrue();
  }

  @ParameterizedTest
  @MethodSource("kinds")
  void hazard_namedByItsSetter_needsNoPlan(Hazard.Kind kind) {
    Danger danger = Danger.of(kind, folder);

    danger.cluster().carryOut(danger.named());

    assertThat(danger.harmed().getAsBoolean()).isTrue();
  }

  /** {@return what the caller is told, besides the screen} */
  private String enter(Entrance entrance, Danger danger, boolean consent) {
    System.setIn(new ByteArrayInputStream((consent ? "yes\n" : "no\n").getBytes(UTF_8)));
    try {
      return switch (entrance) {
        case OPERATION -> call(danger, danger.operation(), consent);
        case RUNBOOK -> run(danger.alone().build(), consent);
        case REMEDY -> run(danger.whole().build(), consent);
        case PROMPT ->
            DefaultClock.during(danger.cluster().clock(), danger.operation()::confirmAndRun)
                .toString();
        case RUNBOOK_AT_THE_PROMPT -> danger.whole().build().confirmAndRun().toString();
        case RECOVER_AT_A_TERMINAL -> {
          System.setProperty("recover.terminal", "true");
          yield recover(danger, "");
        }
        case RECOVER_IN_A_SCRIPT ->
            recover(
                danger, consent ? " --accept " + danger.whole().build().plan().fingerprint() : "");
        case TEMPORAL -> byWorker(danger, consent);
      };
    } catch (RecoveryException e) {
      assertThat(e.code())
          .as(e.toString())
          .isEqualTo(
              entrance.name().endsWith("PROMPT") ? Code.NOT_CONFIRMED : Code.HAZARD_NOT_ACCEPTED);
      return e.toString();
    }
  }

  private static <R> String call(Danger danger, RecoveryStep<R> operation, boolean consent) {
    RunContext run = RunContext.builder().clock(danger.cluster().clock()).build();
    return String.valueOf(
        consent ? run.carryOut(operation, run.plan(operation)) : run.carryOut(operation));
  }

  private static String run(Runbook book, boolean consent) {
    Report report = consent ? book.run(book.plan()) : book.run();
    return report.orThrow().summary();
  }

  private String recover(Danger danger, String options) {
    PrintWriter both = new PrintWriter(screen, true, UTF_8);
    return "exit status "
        + Recover.commandLine(folder)
            .addSubcommand(new InMemory(danger))
            .registerConverter(SiteArgument.class, text -> new SiteArgument(text, Path.of(text)))
            .setOut(both)
            .setErr(both)
            .execute(("memory site.yaml" + options).split(" ", -1));
  }

  /** What all commands that change a cluster share, with hosts in memory. */
  @Command(name = "memory")
  private static final class InMemory extends RemedyCommand {
    private final Danger danger;

    InMemory(Danger danger) {
      this.danger = danger;
    }

    @Override
    ClusterDescription read() {
      return danger.cluster().description();
    }

    @Override
    Runbook.Builder runbook(ClusterDescription cluster, Path journal) {
      return danger.whole().journal(journal);
    }

    @Override
    Remedy remedy(ClusterDescription cluster) {
      throw new UnsupportedOperationException("the runbook is given");
    }
  }

  private String byWorker(Danger danger, boolean consent) {
    ClusterSite site =
        new ClusterSite() {
          @Override
          public String identity() {
            return "uid";
          }

          @Override
          public Runbook.Builder runbook() {
            return danger.whole().journal(folder.resolve("journal"));
          }

          @Override
          public void close() {}
        };
    try (TestWorkflowEnvironment temporal = TestWorkflowEnvironment.newInstance()) {
      RecoveryWorker.register(temporal.newWorker("queue"), name -> site);
      temporal.start();
      ManyRecoveries many =
          ManyRecoveries.start(
              temporal.getWorkflowClient(),
              "queue",
              "set",
              new RecoveryRequest(List.of("a"), 1, 0));
      long end = System.nanoTime() + APPROVAL_LIMIT.toNanos();
      while (many.status().stream()
          .noneMatch(one -> one.state() == ClusterStatus.State.NEEDS_APPROVAL)) {
        assertThat(System.nanoTime()).as("%s", many.status()).isLessThan(end);
        LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
      }
      ClusterStatus asking = many.status().get(0);
      if (!consent) {
        return asking.toString();
      }
      many.approve("a", new Approval(asking.fingerprint(), "alice", asking.vouched()));
      return many.await().toString();
    }
  }
}
