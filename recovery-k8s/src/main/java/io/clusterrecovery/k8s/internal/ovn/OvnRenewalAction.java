package io.clusterrecovery.k8s.internal.ovn;

import io.clusterrecovery.Change;
import io.clusterrecovery.RunContext;
import java.util.function.Consumer;

/** One change in the renewal of OVN's databases, with the code that makes it. */
record OvnRenewalAction(Change change, Consumer<RunContext> act) {

  /** {@return whether this run has made it already} */
  boolean isDone(RunContext run) {
    return run.remembered(key()).isPresent();
  }

  void carryOut(RunContext run) {
    run.change(change, () -> act.accept(run));
    run.once(key(), () -> "done");
  }

  private String key() {
    return "done/" + change.id();
  }
}
