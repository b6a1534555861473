package io.clusterrecovery.temporal;

import static org.assertj.core.api.Assertions.assertThatCode;

import io.temporal.testing.TestWorkflowEnvironment;
import io.temporal.testing.WorkflowReplayer;
import io.temporal.worker.Worker;
import io.temporal.worker.WorkerOptions;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Histories that workers of release f5fb106d recorded replay with today's workflows, those of open
 * workflows too. The files are never made anew.
 */
class SecondReleaseHistoriesTest {
  /** Temporal allows a second, in which a busy machine does not even load the classes. */
  private static final WorkerOptions PATIENT =
      WorkerOptions.newBuilder().setDefaultDeadlockDetectionTimeout(30_000).build();

  @ParameterizedTest
  @ValueSource(
      strings = {
        "many-under-way",
        "many-elsewhere",
        "many-paused-and-stopped",
        "one-needs-approval",
        "one-recovering",
        "one-done",
        "one-stopped",
        "one-resumed"
      })
  void replay_historyOfTheSecondRelease_takesTheSameWay(String history) {
    try (TestWorkflowEnvironment temporal = TestWorkflowEnvironment.newInstance()) {
      Worker worker = temporal.newWorker("recoveries", PATIENT);
      RecoveryWorker.register(worker, new MemorySites());
      String file = "io/clusterrecovery/temporal/f5fb106d/" + history + ".json";

      assertThatCode(() -> WorkflowReplayer.replayWorkflowExecutionFromResource(file, worker))
          .doesNotThrowAnyException();
    }
  }
}
