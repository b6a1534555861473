package io.clusterrecovery.temporal;

import static org.assertj.core.api.Assertions.assertThatCode;

import io.temporal.testing.TestWorkflowEnvironment;
import io.temporal.testing.WorkflowReplayer;
import io.temporal.worker.Worker;
import io.temporal.worker.WorkerOptions;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Recoveries may run while their workers are upgraded. So histories that earlier releases have
 * recorded must replay with today's workflows: add files here, and change none.
 */
class RecordedHistoriesTest {
  /** Temporal allows a second, in which a busy machine does not even load the classes. */
  private static final WorkerOptions PATIENT =
      WorkerOptions.newBuilder().setDefaultDeadlockDetectionTimeout(30_000).build();

  @ParameterizedTest
  @ValueSource(
      strings = {
        "version-1/many.json",
        "version-1/many-at-once.json",
        "version-1/one.json",
        "version-1/one-stopped.json",
        "version-2/one-abandoned.json",
        "version-2/one-declined.json",
        // Recorded by workers of release f5fb106d, some while the workflow was still open.
        "f5fb106d/many-under-way.json",
        "f5fb106d/many-elsewhere.json",
        "f5fb106d/many-paused-and-stopped.json",
        "f5fb106d/one-needs-approval.json",
        "f5fb106d/one-recovering.json",
        "f5fb106d/one-done.json",
        "f5fb106d/one-stopped.json",
        "f5fb106d/one-resumed.json"
      })
  void replay_historyOfAnEarlierRelease_takesTheSameWay(String history) {
    try (TestWorkflowEnvironment temporal = TestWorkflowEnvironment.newInstance()) {
      Worker worker = temporal.newWorker("recoveries", PATIENT);
      RecoveryWorker.register(worker, new MemorySites());

      assertThatCode(() ->
              WorkflowReplayer.replayWorkflowExecutionFromResource(
                  "io/clusterrecovery/temporal/" + history, worker))
          .doesNotThrowAnyException();
    }
  }
}
