package io.clusterrecovery.etcd.internal.restore;

import io.clusterrecovery.Change;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.RestoreMethod;
import io.clusterrecovery.internal.shared.plan.Permissions;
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

  /** Proves that quorum is lost, and fences the other hosts. */
  void prove(RunContext run);

  /** Throws if another member runs again. */
  void requireNoneBack(RunContext run);

  /** The next change stops etcd, and must not wait. Any later one may start restored data. */
  @Override
  default void pass(RunContext run) {
    Permissions permissions = Permissions.of(run);
    permissions.withOwnCheck(() -> prove(run));
    permissions.setCheckDue(true);
    permissions.deferCheck(1);
  }

  @Override
  default void pass(RunContext run, List<Change> stop) {
    RestoreMethod.Gate.super.pass(run, stop);
    Permissions.of(run).deferCheck(stop.size());
  }

  @Override
  default void passBeforeStart(RunContext run) {
    requireNoneBack(run);
    // Another run that has taken a host over may have made a cluster there.
    Permissions.of(run).proveOtherLocks();
    Permissions.of(run).setCheckDue(false);
  }
}
