package io.clusterrecovery.etcd.internal.restore;

import io.clusterrecovery.Plan;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.RestoreMethod;
import io.clusterrecovery.etcd.internal.hold.ControllerHold;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.master.Eviction;

/** Decides whether controllers stay stopped after a restore until the operator releases them. */
public enum ControllerHoldPolicy {
  /** They start with the API server. */
  NEVER,
  /** They wait if the run asks somebody before each change. */
  IF_ASKED,
  /** They wait. */
  ALWAYS;

  /** Whether they wait in this run; also if an earlier attempt has stopped them. */
  boolean applies(RestoreMethod method, RemoteHost host, RunContext run) {
    return method.holdsControllers() && (isWantedIn(run) || ControllerHold.isThere(host));
  }

  /** Whether this run itself asks for the hold. */
  boolean isWantedIn(RunContext run) {
    return this == ALWAYS || (this == IF_ASKED && run.asksBeforeChanges());
  }

  static void warn(RestoreMethod method, Plan.Builder plan) {
    String atOnce =
        "Controllers start together with the API server and act on the restored state at once.";
    if (method.holdsControllers()) {
      plan.note(
          atOnce + " To look at that state first, use %s.".formatted(Setting.HOLD_CONTROLLERS));
      plan.warn("The controllers start at once. " + Eviction.DANGER);
    } else {
      plan.warn(atOnce + " The SDK cannot hold them on this platform. " + Eviction.DANGER);
    }
  }
}
