package io.clusterrecovery.internal.shared.plan;

import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import java.util.List;
import java.util.function.Function;

/** A step with the operation, hosts and text of another step, and with its own preparation. */
public record ForwardingStep<R>(RecoveryStep<?> step, Function<RunContext, Prepared<R>> preparation)
    implements RecoveryStep<R> {
  @Override
  public String operation() {
    return step.operation();
  }

  @Override
  public List<RemoteHost> hosts() {
    return step.hosts();
  }

  @Override
  public Prepared<R> prepare(RunContext run) {
    return preparation.apply(run);
  }

  @Override
  public String toString() {
    return step.toString();
  }
}
