package io.clusterrecovery.k8s.internal.openshift;

import io.clusterrecovery.Change;
import io.clusterrecovery.Code;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.internal.shared.plan.FinishedWork;
import io.clusterrecovery.internal.shared.plan.ForwardingStep;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * A step that waits for operators, and another one that helps if they do nothing.
 *
 * @param waiting ends with {@link Code#OPERATOR_STALLED} if nothing moves
 * @param help all that may be carried out then
 * @param needed gives the part of the help that is needed at that time, if any
 */
public record StalledStep<R>(
    RecoveryStep<R> waiting,
    RecoveryStep<?> help,
    Function<RunContext, Optional<? extends RecoveryStep<?>>> needed) {

  public RecoveryStep<R> asStep() {
    return new ForwardingStep<>(waiting, this::prepare);
  }

  private Prepared<R> prepare(RunContext run) {
    Prepared<R> prepared = waiting.prepare(run);
    Plan first = prepared.plan();
    Plan.Builder plan = Plan.of(waiting.operation(), first.target()).addAll(first);
    if (!first.changes().isEmpty()) {
      Plan then = help.prepare(run).plan();
      then.changes().forEach(change -> plan.change(onlyIfStalled(change)));
      then.refusals().forEach(plan::refuse);
    }
    return new Prepared<>(
        FinishedWork.allowAround(plan.build(), first, List.of()), acting -> act(prepared, acting));
  }

  private static Change onlyIfStalled(Change change) {
    String what = "only if nothing moves: " + change.what();
    return new Change(change.id(), what, change.on(), change.from(), change.to(), change.undo());
  }

  private R act(Prepared<R> prepared, RunContext run) {
    try {
      return prepared.act().apply(run);
    } catch (RecoveryException e) {
      if (e.code() != Code.OPERATOR_STALLED) {
        throw e;
      }
      RecoveryStep<?> now = needed.apply(run).orElseThrow(() -> e);
      run.line(e.found() + " So the next change is to: " + now.operation() + ".");
      run.carryOut(now);
    }
    return run.carryOut(waiting);
  }
}
