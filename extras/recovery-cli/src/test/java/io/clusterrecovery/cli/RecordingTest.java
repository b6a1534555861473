package io.clusterrecovery.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Change;
import io.clusterrecovery.Decision;
import io.clusterrecovery.EventListener;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.Report;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Runbook;
import org.junit.jupiter.api.Test;

class RecordingTest {
  @Test
  void asking_personAtATerminal_isNotSaidToHaveConfirmedOrdinaryChanges() {
    Change stop = Change.of("stop", "stop etcd", "a", "running", "stopped");
    Runbook.Builder book = Runbook.named("book").listener(EventListener.NONE);
    book.step(
        "stop",
        new RecoveryStep<Boolean>() {
          @Override
          public String operation() {
            return "stop";
          }

          @Override
          public Prepared<Boolean> prepare(RunContext run) {
            return new Prepared<>(
                Plan.of("stop", "a").change(stop).build(),
                acting -> {
                  acting.change(stop, () -> {});
                  return true;
                });
          }
        });

    Report report =
        new Recording(new Output(), new PlanDetail(), true, false).asking(book).build().run();

    assertThat(report.steps().get(0).changes()).containsExactly(stop);
    assertThat(report.decisions())
        .extracting(Decision::kind)
        .containsExactly(Decision.Kind.STARTED);
  }
}
