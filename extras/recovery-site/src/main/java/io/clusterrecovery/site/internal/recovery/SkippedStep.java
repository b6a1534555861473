package io.clusterrecovery.site.internal.recovery;

import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.internal.shared.plan.PlanNotes;

/** A step that is left out, and says why. */
public record SkippedStep(String operation, String reason) implements RecoveryStep<Boolean> {
  @Override
  public Prepared<Boolean> prepare(RunContext run) {
    String skipped = PlanNotes.SKIPPED.of(reason + ".");
    return new Prepared<>(
        Plan.of(operation, "").note(skipped).build(),
        acting -> {
          acting.line(skipped);
          return false;
        });
  }
}
