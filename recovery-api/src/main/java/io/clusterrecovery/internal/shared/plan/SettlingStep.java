package io.clusterrecovery.internal.shared.plan;

import io.clusterrecovery.Master;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryStep;
import java.util.ArrayList;
import java.util.List;

/** Makes steps whose success closes the tasks about some subjects. */
public final class SettlingStep {
  private SettlingStep() {}

  /** {@return a step that lets these masters join, so that their addresses are no longer lost} */
  public static <R> RecoveryStep<R> joining(RecoveryStep<R> step, List<Master> masters) {
    List<String> subjects =
        new ArrayList<>(TaskSubject.joinedAt(masters.stream().map(Master::address).toList()));
    if (!masters.isEmpty()) {
      subjects.add(TaskSubject.MISSING_MASTERS.name());
    }
    return of(step, subjects);
  }

  public static <R> RecoveryStep<R> of(RecoveryStep<R> step, List<String> subjects) {
    return new ForwardingStep<>(step, run -> settling(step.prepare(run), subjects));
  }

  private static <R> Prepared<R> settling(Prepared<R> own, List<String> subjects) {
    return new Prepared<>(
        own.plan(),
        acting -> {
          R result = own.act().apply(acting);
          subjects.forEach(subject -> OpenTasks.close(acting, subject));
          return result;
        });
  }
}
