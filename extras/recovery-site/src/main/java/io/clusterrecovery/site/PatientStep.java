package io.clusterrecovery.site;

import io.clusterrecovery.Code;
import io.clusterrecovery.Poll;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Wait;
import java.time.Duration;
import java.util.List;

/**
 * A step that begins while operators restart API servers: it looks again until the API answers.
 *
 * @param <R> the result
 */
record PatientStep<R>(RecoveryStep<R> step) implements RecoveryStep<R> {
  private static final Duration LIMIT = Duration.ofMinutes(10);
  private static final Duration PACE = Duration.ofSeconds(2);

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
    return run.at("Kubernetes")
        .await(
            Wait.named("the API answers, to " + operation(), LIMIT).every(PACE), () -> look(run));
  }

  private Poll<Prepared<R>> look(RunContext run) {
    try {
      return Poll.done(step.prepare(run));
    } catch (RecoveryException e) {
      if (e.code() != Code.API_UNREACHABLE) {
        throw e;
      }
      return Poll.notYet(e.found());
    }
  }

  @Override
  public String toString() {
    return step.toString();
  }
}
