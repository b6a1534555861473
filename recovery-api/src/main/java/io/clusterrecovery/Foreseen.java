package io.clusterrecovery;

import io.clusterrecovery.internal.shared.OpenTasks;
import java.util.List;
import java.util.function.Predicate;

/** A step whose plan leaves out the tasks about subjects that later steps close. */
record Foreseen<R>(RecoveryStep<R> step, Predicate<String> closedLater) implements RecoveryStep<R> {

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
    Prepared<R> own = step.prepare(run);
    return new Prepared<>(OpenTasks.without(own.plan(), closedLater), own.act());
  }

  @Override
  public String toString() {
    return step.toString();
  }
}
