package io.clusterrecovery.site.internal.recovery;

import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.TargetPool;
import io.clusterrecovery.internal.shared.plan.ForwardingStep;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A load balancer that neither waits for {@link DiedBeforeRejoin} nor takes them out. */
public record LivingTargetPool(TargetPool pool, DiedBeforeRejoin dead) implements TargetPool {
  @Override
  public RecoveryStep<?> serving(List<String> targets, List<String> leaving) {
    return new ForwardingStep<>(
        pool.serving(targets, leaving),
        run -> {
          List<String> living = new ArrayList<>(targets);
          dead.all().forEach(master -> living.remove(master.address()));
          return pool.serving(living, leaving).map(any -> true).prepare(run);
        });
  }

  @Override
  public Optional<TargetPool> registeringOnly() {
    return pool.registeringOnly().map(early -> new LivingTargetPool(early, dead));
  }
}
