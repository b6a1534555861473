package io.clusterrecovery.etcd.internal.restore;

import io.clusterrecovery.Plan;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.RestoreMethod;
import java.util.List;
import java.util.function.Consumer;

/** The gate of one restore, as its plan sees it. */
interface PlannedGate extends RestoreMethod.Gate {
  /** {@return why the gate would not open} */
  List<Refusal> refusals();

  default boolean isOpen() {
    return refusals().isEmpty();
  }

  /**
   * Adds a fence. The method puts its changes into the plan; all else goes to the plan of the whole
   * restore.
   */
  void addFence(Consumer<RunContext> fence, Plan own, Plan.Builder whole);

  boolean isPassed();

  @Override
  @SuppressWarnings("deprecation")
  default void approach(RunContext run) {}
}
