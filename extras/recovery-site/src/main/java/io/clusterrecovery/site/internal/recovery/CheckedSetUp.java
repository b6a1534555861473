package io.clusterrecovery.site.internal.recovery;

import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.QuorumRestorer;
import io.clusterrecovery.internal.shared.plan.ForwardingStep;

/**
 * The set-up of the first master, which refuses for whatever is known to stop the restore after it.
 * Its plan has the name of the restore, so that a resumed run is held to the same rules.
 */
record CheckedSetUp(RecoveryStep<?> setUp, QuorumRestorer restorer) {

  RecoveryStep<Boolean> asStep() {
    return new ForwardingStep<>(setUp, this::prepare);
  }

  private Prepared<Boolean> prepare(RunContext run) {
    Prepared<Boolean> own = setUp.map(result -> true).prepare(run);
    Plan.Builder plan = Plan.of(restorer.operation(), own.plan().target()).addAll(own.plan());
    if (!own.plan().satisfied()) {
      plan.addAll(restorer.planBeforeSetUp(run));
    }
    return new Prepared<>(plan.build(), own.act());
  }
}
