package io.clusterrecovery.k8s.internal.openshift;

import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.internal.shared.plan.FinishedWork;
import io.clusterrecovery.internal.shared.plan.InnerSteps;
import io.clusterrecovery.k8s.internal.api.ApiCalls;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Another step, with the quorum guard of etcd's operator off.
 *
 * @param limit how long to wait for the API when the guard is turned off or on
 * @param inner the other step
 */
public record GuardedStep<R>(KubeApi api, Duration limit, RecoveryStep<R> inner)
    implements RecoveryStep<R> {

  @Override
  public String operation() {
    return inner.operation() + ", with the quorum guard off";
  }

  @Override
  public List<RemoteHost> hosts() {
    return inner.hosts();
  }

  @Override
  public Prepared<R> prepare(RunContext run) {
    Optional<GuardState> guard =
        new ApiCalls(api, run)
            .read("read etcd's operator", () -> EtcdOperator.find(api).map(GuardState::new));
    Prepared<R> prepared = InnerSteps.prepare(inner, run);
    GuardRules rules = new GuardRules(guard, prepared.plan());
    Plan.Builder plan = Plan.of(operation(), prepared.plan().target());
    rules.describe(plan);
    if (rules.turnsOff()) {
      plan.change(GuardRules.OFF);
    }
    // If the guard must be turned on, the step's refusals wait until that is done.
    String later = "After the guard is on, the step will be refused: ";
    InnerSteps.addTo(
        plan,
        prepared.plan(),
        rules.isLeftOff() ? why -> plan.warn(later + why.found()) : plan::refuse);
    if (rules.turnsOn()) {
      plan.change(GuardRules.ON);
    }
    return new Prepared<>(
        FinishedWork.allowAround(plan.build(), prepared.plan(), List.of()),
        acting -> act(prepared, rules, acting));
  }

  private R act(Prepared<R> prepared, GuardRules rules, RunContext run) {
    if (!rules.turnsOn()) {
      if (rules.guard().filter(GuardState::isOff).isEmpty()) {
        GuardSwitch.resolveTask(run);
      }
      return prepared.act().apply(run);
    }
    GuardSwitch guard = new GuardSwitch(api, limit, rules.guard().orElseThrow(), run);
    R result;
    try {
      if (rules.turnsOff()) {
        guard.off();
      }
      InnerSteps.requireNone(prepared.plan().refusals(), run);
      result = prepared.act().apply(run);
    } catch (RuntimeException e) {
      throw guard.onAfter(e);
    }
    try {
      guard.on();
    } catch (RecoveryException e) {
      throw guard.leftOff(e);
    }
    return result;
  }

  @Override
  public String toString() {
    return inner + " with the quorum guard off";
  }
}
