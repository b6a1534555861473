package io.clusterrecovery.site.internal.recovery;

import io.clusterrecovery.Code;
import io.clusterrecovery.Poll;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Wait;
import io.clusterrecovery.internal.shared.plan.ForwardingStep;
import java.time.Duration;

/**
 * A step that begins while operators restart API servers and etcd's members: it looks again until
 * they answer.
 */
public final class RetryingStep {
  private static final Duration LIMIT = Duration.ofMinutes(10);
  private static final Duration PACE = Duration.ofSeconds(2);

  private RetryingStep() {}

  public static <R> RecoveryStep<R> of(RecoveryStep<R> step) {
    Wait wait = Wait.named("the API and etcd answer, to " + step.operation(), LIMIT).every(PACE);
    return new ForwardingStep<>(
        step, run -> run.at("Kubernetes").await(wait, () -> look(step, run)));
  }

  private static <R> Poll<Prepared<R>> look(RecoveryStep<R> step, RunContext run) {
    try {
      return Poll.done(step.prepare(run));
    } catch (RecoveryException e) {
      if (e.code() != Code.API_UNREACHABLE && e.code() != Code.ETCD_UNREACHABLE) {
        throw e;
      }
      return Poll.notYet(e.found());
    }
  }
}
