package io.clusterrecovery.drill.faults;

import io.clusterrecovery.testkit.internal.machine.Await;
import java.time.Duration;
import java.time.Instant;

/** A user's pod that fits no node. It is no fault of the control plane. */
record UnschedulablePod(Instant created) {
  private static final Duration LIMIT = Duration.ofSeconds(90);
  private static final String PODS = "/api/v1/namespaces/default/pods";
  private static final String POD =
      """
      apiVersion: v1
      kind: Pod
      metadata: {name: misfit}
      spec:
        nodeSelector: {hardware: absent}
        containers: [{name: main, image: unused}]
      """;

  /** Creates it, and waits for the answer of the scheduler if the lab has one. */
  static UnschedulablePod create(Curl api, boolean hasScheduler) {
    Await.until("a pod that fits no node", LIMIT, () -> api.create(PODS, POD));
    Instant created = Instant.now();
    if (hasScheduler) {
      Await.until(
          "the scheduler's answer",
          LIMIT,
          () -> !api.get(PODS + "/misfit").at("/status/conditions").isEmpty());
    }
    return new UnschedulablePod(created);
  }

  /** A younger pod could not cause a false alarm. */
  void awaitOverdue() {
    Waits.awaitTime("the age of the pod that fits no node", created.plus(FaultLab.OVERDUE));
  }
}
