package io.clusterrecovery.site.internal.recovery;

import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.internal.shared.plan.PlanEntry.Skipped;

/** A step that is left out, and says why. */
public record SkippedStep(String operation, String reason) implements RecoveryStep<Boolean> {
  @Override
  public Prepared<Boolean> prepare(RunContext run) {
    Plan plan = Plan.of(operation, "").add(new Skipped(reason + ".")).build();
    return new Prepared<>(
        plan,
        acting -> {
          plan.notesForReaders().forEach(acting::line);
          return false;
        });
  }
}
