package io.clusterrecovery.etcd.internal.restore;

import io.clusterrecovery.Plan;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.internal.members.LossConfirmation;
import io.clusterrecovery.etcd.internal.members.QuorumDecision;
import io.clusterrecovery.etcd.internal.members.QuorumObservation;
import io.clusterrecovery.etcd.internal.members.QuorumObserver;
import io.clusterrecovery.internal.shared.plan.PlanEntry.ShownAs;
import io.clusterrecovery.internal.shared.plan.Plans;

/**
 * The plan of one restore while it is written, with what holds for all its parts.
 *
 * @param inRecovery whether the restore fails if members of the old cluster still run
 */
record RestoreDraft(
    RestoreSettings settings,
    RestoreMode mode,
    ControllerHoldPolicy holdPolicy,
    boolean inRecovery,
    RunContext run,
    QuorumObserver observer,
    SurvivorInventory survivor,
    Plan.Builder plan) {

  void describeMembers(QuorumObservation seen, boolean votersKnown) {
    MemberFacts.of(seen).addTo(plan);
    if (settings.kind().emptyHost() && seen.status().isEmpty()) {
      plan.warn(
          "The SDK knows only the members in the snapshot. Make sure that masters that joined later are off too.");
    }
    if (mode.provesQuorumLost()) {
      plan.fact("quorum", QuorumDecision.proof(seen.members(), votersKnown));
    }
  }

  void tellLost(MemberFence.Planned fences, RestoreProof proof) {
    LossConfirmation.tell(
        fences.untold(),
        fences.fenced().keySet(),
        settings.reused(),
        settings.witnesses().hosts(),
        proof.findUnlistedLost(),
        plan);
  }

  /**
   * For a run that can hold no controllers. The step stays, because fingerprints and journals have
   * it.
   */
  void hideRelease() {
    if (inRecovery) {
      plan.add(ShownAs.hiding(Plans.RELEASE));
    }
  }
}
