package io.clusterrecovery.k8s;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.google.gson.JsonObject;
import io.clusterrecovery.Code;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.k8s.internal.csr.FakeApi;
import io.clusterrecovery.k8s.internal.openshift.FakeCluster;
import io.clusterrecovery.testkit.FakeClock;
import io.kubernetes.client.openapi.ApiClient;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Where the API does not let them look. */
class ClusterCleanerTest {
  private final FakeClock clock = new FakeClock();
  @AutoClose private final FakeApi api = new FakeApi(clock);

  @Test
  void clean_apiRefusesToShowSomething_isRefusedAndNothingTouched() {
    api.objects.put("/version", new JsonObject());
    api.fault = call -> call.contains("leases") ? 403 : null;
    ClusterCleaner cleaner =
        ClusterCleaner.on(api.client()).restoredAt(FakeClock.START).lost("master-1").build();
    RefusedException refused =
        catchThrowableOfType(RefusedException.class, () -> run().carryOut(cleaner));
    assertThat(refused.code()).isEqualTo(Code.API_ACCESS_DENIED);
    assertThat(api.calls).allSatisfy(call -> assertThat(call).startsWith("GET"));
  }

  @Test
  void clean_problemThatItCannotFix_remainsToDoUntilItIsSolved(@TempDir Path folder) {
    try (FakeCluster cluster = new FakeCluster()) {
      String heartbeat = Instant.now().plusSeconds(60).toString();
      cluster.put(
          "/api/v1/nodes/master-1",
          "{'status': {'conditions': [{'type': 'Ready', 'lastHeartbeatTime': '%s'}]}}"
              .formatted(heartbeat));
      Runbook.Builder book = Runbook.named("r").journal(folder.resolve("journal")).clock(clock);
      book.step(
          "clean",
          ClusterCleaner.on(cluster.client())
              .restoredAt(FakeClock.START)
              .lost("master-1")
              .only("stale-nodes")
              .build());
      book.step(
          "fail",
          results -> {
            throw new IllegalStateException("so that it can be resumed");
          });

      assertThat(book.build().run().remaining())
          .singleElement()
          .asString()
          .contains("are alive: master-1", "power off");

      cluster.objects.remove("/api/v1/nodes/master-1");
      assertThat(book.build().resume().remaining()).noneMatch(task -> task.contains("master-1"));
    }
  }

  @Test
  void await_machinesOfAnApiThatRefuses_isRefused() {
    api.fault = call -> 403;
    Machines machines = Machines.on(api.client()).createdAfter(FakeClock.START).count(1).build();
    RefusedException refused =
        catchThrowableOfType(RefusedException.class, () -> run().carryOut(machines));
    assertThat(refused.code()).isEqualTo(Code.API_ACCESS_DENIED);
  }

  @Test
  void build_wrongSettings_areMistakes() {
    ClusterCleaner.Builder builder = ClusterCleaner.on(new ApiClient());
    assertThatIllegalArgumentException().isThrownBy(() -> builder.lost("Not_A_Node"));
    builder.lost("master-1", "10.0.0.11");
    assertThatIllegalStateException()
        .isThrownBy(() -> builder.lost("master-1"))
        .withMessage("master-1 was declared lost already");
    assertThatIllegalStateException()
        .isThrownBy(builder::build)
        .withMessageContaining("restoredAt");
  }

  private RunContext run() {
    return RunContext.builder().clock(clock).deadline(Duration.ofMinutes(1)).build();
  }
}
