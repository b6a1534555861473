package io.clusterrecovery.site.internal.recovery;

import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import java.util.List;
import java.util.stream.Stream;

/**
 * Two steps as one. The second is planned again when it begins, by what is there then.
 *
 * @param <R> the result of the second
 */
public record StepPair<R>(RecoveryStep<?> first, RecoveryStep<R> second)
    implements RecoveryStep<R> {

  @Override
  public String operation() {
    return second.operation();
  }

  @Override
  public List<RemoteHost> hosts() {
    return Stream.concat(first.hosts().stream(), second.hosts().stream()).distinct().toList();
  }

  @Override
  public Prepared<R> prepare(RunContext run) {
    Plan before = first.prepare(run).plan();
    Plan after = second.prepare(run).plan();
    Plan plan = Plan.of(operation(), after.target()).addAll(before).addAll(after).build();
    return new Prepared<>(
        plan,
        acting -> {
          acting.carryOut(first);
          return acting.carryOut(second);
        });
  }

  @Override
  public String toString() {
    return first + ", then " + second;
  }
}
