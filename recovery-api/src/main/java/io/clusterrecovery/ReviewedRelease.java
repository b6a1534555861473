package io.clusterrecovery;

import io.clusterrecovery.internal.shared.plan.ForwardingStep;
import io.clusterrecovery.internal.shared.plan.OpenTasks;
import java.util.List;

/**
 * The release of controllers, with what was seen in the restored cluster in its plan. Nothing is
 * looked at if no controllers wait. A look that fails is a warning: the release still needs a
 * decision.
 */
record ReviewedRelease(RecoveryStep<Boolean> release, List<RecoveryStep<?>> looks) {

  RecoveryStep<Boolean> asStep() {
    return new ForwardingStep<>(release, this::prepare);
  }

  private Prepared<Boolean> prepare(RunContext run) {
    Prepared<Boolean> own = release.prepare(run);
    if (looks.isEmpty() || own.plan().changes().isEmpty()) {
      return own;
    }
    Plan plan = own.plan();
    Plan.Builder reviewed = Plan.of(plan.operation(), plan.target());
    looks.forEach(look -> add(PlanOrRefusal.of(look, run).plan(), reviewed));
    return new Prepared<>(reviewed.addAll(plan).build(), own.act());
  }

  private static void add(Plan seen, Plan.Builder reviewed) {
    seen.warnings().forEach(reviewed::warn);
    OpenTasks.of(seen).forEach(task -> OpenTasks.plan(reviewed, task));
    seen.notesForReaders().forEach(reviewed::warn);
    seen.refusals().forEach(refusal -> reviewed.warn(refusal.toString()));
  }
}
