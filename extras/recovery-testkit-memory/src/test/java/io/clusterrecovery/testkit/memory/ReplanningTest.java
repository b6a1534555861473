package io.clusterrecovery.testkit.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.AdditionalAnswers.delegatesTo;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.doReturn;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.spy;

import io.clusterrecovery.Code;
import io.clusterrecovery.Command;
import io.clusterrecovery.Event;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.Report;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.RunbookPlan;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Members that return after their silence was accepted with a plan. */
class ReplanningTest {
  private InMemoryCluster cluster;
  private Path snapshot;

  @BeforeEach
  void start(@TempDir Path folder) {
    cluster = InMemoryCluster.start(folder, "m0", "m1", "m2");
    cluster.write("/saved");
    snapshot = cluster.saveSnapshot();
    cluster.write("/later");
    cluster.lose("m2");
    cluster.stopEtcd("m1");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void run_lostHostIsBack_isRefusedBeforeTheFirstChange(boolean withEtcd) {
    List<Event> events = new ArrayList<>();
    Runbook book = book(cluster.host("m1")).listener(events::add).build();
    RunbookPlan plan = planWhileSilent();
    assertThat(plan.refusals()).isEmpty();

    if (withEtcd) {
      cluster.startEtcd("m1");
    }

    assertThatThrownBy(() -> book.run(plan)).hasFieldOrPropertyWithValue("code", Code.PLAN_DRIFTED);
    assertThat(events).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void run_lostHostAnswersTooLateForTheShortLook_isStoppedByTheGate(boolean byFingerprint) {
    RunbookPlan plan = planWhileSilent();
    cluster.cutOff("m1");
    CountDownLatch changing = new CountDownLatch(1);
    RemoteHost slow = spy(cluster.host("m1"));
    // A full look would outlast this delay, and refuse the plan.
    doAnswer(
            call -> {
              var _ = changing.await(8, TimeUnit.SECONDS);
              return cluster.host("m1").run(call.<Command>getArgument(0));
            })
        .when(slow)
        .run(any(Command.class));

    Runbook book =
        book(slow)
            .listener(event -> {
              if (event instanceof Event.ChangeStarted) {
                cluster.reconnect("m1");
                changing.countDown();
              }
            })
            .build();
    Report report = byFingerprint ? book.runAccepted(plan.fingerprint()) : book.run(plan);

    assertThat(report.failure()).hasMessageContaining("The host of m1 answers now");
    cluster.startEtcd("m1");
    assertThat(cluster.keys()).contains("/later");
  }

  private RunbookPlan planWhileSilent() {
    cluster.cutOff("m1");
    RemoteHost silent = mock(RemoteHost.class, delegatesTo(cluster.host("m2")));
    doReturn(cluster.host("m1").name()).when(silent).name();
    RunbookPlan plan = book(silent).build().plan();
    cluster.reconnect("m1");
    return plan;
  }

  private Runbook.Builder book(RemoteHost lost) {
    Runbook.Builder book = Runbook.named("recover").clock(cluster.clock());
    book.step(
        "restore quorum",
        cluster.restorer("m0").fromSnapshot(snapshot).lost("m2").lostHost("m1", lost).build());
    return book;
  }
}
