package io.clusterrecovery.temporal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.temporal.ClusterStatus.State;
import io.temporal.testing.TestWorkflowEnvironment;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ManyCommandTest {
  private final ByteArrayOutputStream screen = new ByteArrayOutputStream();

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "region",
        "region dance",
        "region status more",
        "region approve a",
        "region approve a f00",
        "--what 1 region status",
        "region status --server"
      })
  void run_wrongUsage_printsTheUsage(String line) {
    int status =
        ManyCommand.run(
            List.of(line.split(" ", -1)),
            (server, namespace) -> {
              throw new AssertionError("nothing is asked");
            },
            new PrintStream(screen, true, UTF_8));
    assertThat(status).isEqualTo(2);
    assertThat(screen.toString(UTF_8)).startsWith("usage: bin/many");
    assertThat(screen.toString(UTF_8).lines()).allMatch(each -> each.length() <= 100);
  }

  @Test
  void approve_asTheStatusSays_letsTheRecoveryBegin() {
    MemorySites sites = new MemorySites();
    try (TestWorkflowEnvironment temporal = TestWorkflowEnvironment.newInstance()) {
      RecoveryWorker.register(temporal.newWorker("recoveries"), sites);
      temporal.start();
      ManyRecoveries many =
          ManyRecoveries.start(
              temporal.getWorkflowClient(),
              "recoveries",
              "region",
              new RecoveryRequest(List.of("a"), 1, 0));
      awaitApproval(many);

      assertThat(run(temporal, "region status")).isZero();
      String fingerprint = many.status().get(0).fingerprint();
      assertThat(screen.toString(UTF_8)).contains("a: needs approval", "plan " + fingerprint);

      assertThat(run(temporal, "region approve a other --as alice")).isEqualTo(4);
      assertThat(screen.toString(UTF_8)).contains("refused: the plan has the fingerprint");
      assertThat(run(temporal, "region approve b other --as alice")).isEqualTo(4);
      assertThat(screen.toString(UTF_8)).contains("cluster b has not begun");

      assertThat(run(temporal, "region approve a " + fingerprint + " --as alice")).isZero();
      assertThat(many.await().get(0).state()).isEqualTo(State.DONE);
      assertThat(many.await().get(0).said()).contains("alice");

      assertThat(run(temporal, "unknown status")).isEqualTo(4);
    }
  }

  private int run(TestWorkflowEnvironment temporal, String line) {
    return ManyCommand.run(
        List.of(line.split(" ", -1)),
        (server, namespace) -> temporal.getWorkflowClient(),
        new PrintStream(screen, true, UTF_8));
  }

  private static void awaitApproval(ManyRecoveries many) {
    long end = System.nanoTime() + Duration.ofSeconds(60).toNanos();
    while (many.status().get(0).state() != State.NEEDS_APPROVAL) {
      assertThat(System.nanoTime()).as("waited for too long").isLessThan(end);
    }
  }
}
