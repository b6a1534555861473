package io.clusterrecovery.k8s.internal.openshift;

import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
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
    Prepared<R> prepared = inner(run);
    GuardRules rules = new GuardRules(guard, prepared.plan());
    Plan.Builder plan = Plan.of(operation(), prepared.plan().target());
    rules.describe(plan);
    if (rules.turnsOff()) {
      plan.change(GuardRules.OFF);
    }
    addTo(plan, prepared.plan(), rules.isLeftOff());
    if (rules.turnsOn()) {
      plan.change(GuardRules.ON);
    }
    return new Prepared<>(plan.build(), acting -> act(prepared, rules, acting));
  }

  /** A step that could not even look refuses, which must not keep the guard off. */
  private Prepared<R> inner(RunContext run) {
    try {
      return inner.prepare(run);
    } catch (RecoveryException e) {
      Plan.Builder plan = Plan.of(inner.operation(), "unknown, because the check failed");
      List<Refusal> refusals =
          e instanceof RefusedException refused
              ? refused.refusals()
              : List.of(new Refusal(e.code(), e.found(), e.next()));
      refusals.forEach(plan::refuse);
      return new Prepared<>(
          plan.build(),
          acting -> {
            throw e;
          });
    }
  }

  /** Where the guard has to be turned on, the step's refusals wait until that is done. */
  private static void addTo(Plan.Builder plan, Plan inner, boolean leftOff) {
    inner.facts().forEach(fact -> plan.fact(fact.name(), fact.value()));
    inner.changes().forEach(plan::change);
    inner.forced().forEach(plan::forced);
    inner.notes().forEach(plan::note);
    for (Refusal refusal : inner.refusals()) {
      if (leftOff) {
        plan.warn("After the guard is on, the step will be refused: " + refusal.found());
      } else {
        plan.refuse(refusal);
      }
    }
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
      requireNone(prepared.plan().refusals(), run);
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

  private static void requireNone(List<Refusal> refusals, RunContext run) {
    if (!refusals.isEmpty()) {
      Refusal first = refusals.get(0);
      throw run.failure(first.code(), first.found(), first.next(), null);
    }
  }

  @Override
  public String toString() {
    return inner + " with the quorum guard off";
  }
}
