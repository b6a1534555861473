package io.clusterrecovery.site.internal.platform;

import io.clusterrecovery.Master;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.Membership;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The first step of an {@link EtcdOperatorChange} whose caller does not know when the masters
 * failed. It removes their members, and gives that time. Later steps are planned only then, so this
 * step refuses for them.
 *
 * @param fresh the new hosts that the caller has made
 * @param later gives those steps, by the time of the failure
 * @param warning gives the steps whose warnings and refusals this plan shows as warnings
 * @param tasks what people must do afterwards
 */
record EtcdOperatorChangeStart(
    FailedMembers removal,
    FailureTime time,
    List<Master> fresh,
    Function<Instant, List<RecoveryStep<?>>> later,
    Function<Instant, List<RecoveryStep<?>>> warning,
    List<String> tasks)
    implements RecoveryStep<Instant> {
  private static final String FAILED_AT = "failedAt";

  @Override
  public String operation() {
    return removal.operation();
  }

  @Override
  public Prepared<Instant> prepare(RunContext run) {
    Optional<Instant> earlier = run.remembered(FAILED_AT).map(Instant::parse);
    Prepared<List<Membership>> members = removal.prepare(run);
    // While a failed master has a member, a living Node of its name is its own.
    List<Master> joined = members.plan().satisfied() ? fresh : List.of();
    Instant at = earlier.orElseGet(() -> time.findBefore(joined, run.clock().now()));
    Plan.Builder plan = members.plan().toBuilder();
    if (earlier.isEmpty()) {
      later.apply(at).forEach(step -> run.plan(step).refusals().forEach(plan::refuse));
      for (RecoveryStep<?> step : warning.apply(at)) {
        Plan ahead = run.plan(step);
        ahead.warnings().forEach(plan::warn);
        ahead.refusals().forEach(refusal -> plan.warn(refusal.found()));
      }
    }
    time.failed()
        .forEach(node ->
            plan.warn(
                "The node %s and its etcd certificates are deleted. Its old host must stay off."
                    .formatted(node)));
    plan.warn(
        "The quorum guard is off while etcd's operator adds members. Its rollout can interrupt the API for a moment.");
    tasks.forEach(plan::remains);
    return new Prepared<>(
        plan.build(),
        acting -> {
          Instant kept = Instant.parse(acting.once(FAILED_AT, at::toString));
          return members.act().andThen(left -> kept).apply(acting);
        });
  }
}
