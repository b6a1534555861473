package io.clusterrecovery.site.internal.recovery;

import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RunContext;
import java.util.function.Function;

/** A step that is built only when it plans. */
public record NamedStep<R>(String operation, Function<RunContext, Prepared<R>> preparation)
    implements RecoveryStep<R> {
  @Override
  public Prepared<R> prepare(RunContext run) {
    return preparation.apply(run);
  }

  @Override
  public String toString() {
    return operation;
  }
}
