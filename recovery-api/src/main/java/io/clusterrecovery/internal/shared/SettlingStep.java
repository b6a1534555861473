package io.clusterrecovery.internal.shared;

import io.clusterrecovery.Master;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import java.util.ArrayList;
import java.util.List;

/** A step whose success closes the tasks about these subjects. */
public record SettlingStep<R>(RecoveryStep<R> step, List<String> subjects)
    implements RecoveryStep<R> {

  /** {@return a step that lets these masters join, so that their addresses are no longer lost} */
  public static <R> RecoveryStep<R> joining(RecoveryStep<R> step, List<Master> masters) {
    List<String> subjects =
        new ArrayList<>(TaskSubject.joinedAt(masters.stream().map(Master::address).toList()));
    if (!masters.isEmpty()) {
      subjects.add(TaskSubject.MISSING_MASTERS.name());
    }
    return new SettlingStep<>(step, subjects);
  }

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
    return new Prepared<>(
        own.plan(),
        acting -> {
          R result = own.act().apply(acting);
          subjects.forEach(subject -> OpenTasks.close(acting, subject));
          return result;
        });
  }

  @Override
  public String toString() {
    return step.toString();
  }
}
