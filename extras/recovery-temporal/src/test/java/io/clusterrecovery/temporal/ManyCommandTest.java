package io.clusterrecovery.temporal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.clusterrecovery.temporal.ClusterStatus.State;
import io.clusterrecovery.temporal.internal.command.ManyCommand;
import io.temporal.testing.TestWorkflowEnvironment;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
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
        "region decline a",
        "region start",
        "region status --tls=no",
        "--what 1 region status",
        "region status --server"
      })
  void run_wrongUsage_printsTheUsage(String line) {
    int status =
        ManyCommand.run(
            List.of(line.split(" ", -1)),
            Map.of(),
            server -> {
              throw new AssertionError("nothing is asked");
            },
            new PrintStream(screen, true, UTF_8));
    assertThat(status).isEqualTo(2);
    assertThat(screen.toString(UTF_8)).startsWith("usage: bin/many");
    assertThat(screen.toString(UTF_8).lines()).allMatch(each -> each.length() <= 80);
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

  @Test
  void json_eachActionAndRefusal_isOneDocument(@TempDir Path folder) throws IOException {
    Path outage = Files.writeString(folder.resolve("outage"), "a\n");
    try (TestWorkflowEnvironment temporal = TestWorkflowEnvironment.newInstance()) {
      RecoveryWorker.register(temporal.newWorker("recoveries"), new MemorySites());
      temporal.start();
      assertThat(json(temporal, 0, "region start " + outage).path("action").asText())
          .isEqualTo("start");
      ManyRecoveries many = ManyRecoveries.of(temporal.getWorkflowClient(), "region");
      awaitApproval(many);

      JsonNode status = json(temporal, 0, "region status").at("/clusters/0");
      JsonNode plan = json(temporal, 0, "region plan a");

      assertThat(status.path("state").asText()).isEqualTo("NEEDS_APPROVAL");
      assertThat(status.at("/remaining/0").asText()).isEqualTo(MemorySites.TASK);
      assertThat(plan.at("/plan/fingerprint")).isEqualTo(status.path("fingerprint"));
      assertThat(json(temporal, 4, "region start " + outage).path("error").asText())
          .contains("under way");
      assertThat(json(temporal, 2, "region dance").path("outcome").asText()).isEqualTo("USAGE");
      assertThat(json(temporal, 4, "region plan b").path("outcome").asText()).isEqualTo("REFUSED");
      json(temporal, 0, "region decline a --as alice --reason healed");
      assertThat(many.await().get(0).said()).isEqualTo("alice has declined the plan: healed");
    }
  }

  private JsonNode json(TestWorkflowEnvironment temporal, int status, String line)
      throws IOException {
    screen.reset();
    assertThat(run(temporal, line + " --json")).as("%s", screen).isEqualTo(status);
    return new ObjectMapper()
        .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
        .readTree(screen.toString(UTF_8));
  }

  private int run(TestWorkflowEnvironment temporal, String line) {
    return ManyCommand.run(
        List.of(line.split(" ", -1)),
        Map.of(),
        server -> temporal.getWorkflowClient(),
        new PrintStream(screen, true, UTF_8));
  }

  private static void awaitApproval(ManyRecoveries many) {
    long end = System.nanoTime() + Duration.ofSeconds(60).toNanos();
    while (many.status().get(0).state() != State.NEEDS_APPROVAL) {
      assertThat(System.nanoTime()).as("waited for too long").isLessThan(end);
    }
  }
}
