package io.clusterrecovery.etcd.internal.growth;

import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Change;
import io.clusterrecovery.Code;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.internal.shared.Setting;
import java.util.List;
import java.util.function.Supplier;

/**
 * A second voter, added by what starts it, whose start has failed: of two voters both are needed to
 * remove one, so the add cannot be undone, and its etcd is started again.
 */
record SecondVoterRestart(
    GrowthSettings settings, MemberGrowth growth, LearnerCalls steps, RunContext run) {
  private static final int STARTS = 2;

  /**
   * Starts it again, as long as it may help.
   *
   * @return whether it votes; not if it is no second voter that never started, which can be undone
   * @throws RecoveryException if it does not start
   */
  boolean votesAfter(RecoveryException failure, Supplier<List<String>> initialCluster) {
    if (!growth.add().addedByStarter() || steps.neededBeforeItStarts().isEmpty()) {
      return false;
    }
    RecoveryException last = failure;
    for (int start = 1; start <= STARTS; start++) {
      run.line(last.found() + " The SDK starts it again, because quorum needs it.");
      try {
        run.change(again(), () -> startAndAwait(initialCluster.get()));
        return true;
      } catch (RecoveryException e) {
        last = e;
      }
      if (last.code() == Code.INTERRUPTED) {
        throw last;
      }
    }
    throw hopeless(last);
  }

  private void startAndAwait(List<String> initialCluster) {
    growth.start().start(initialCluster);
    new GrowthWatch(settings, growth, steps, run).untilVote(settings.syncLimit());
  }

  private RecoveryException hopeless(RecoveryException failure) {
    return run.failure(
        failure.code(),
        "%s The cluster has 2 voters and needs both for quorum, so the new member cannot be removed either."
            .formatted(failure.found()),
        "Start etcd on %s, then run the step again. If that is not possible, restore the survivor again %s, in a new run: %s is not a member of the restored cluster."
            .formatted(labelOf(growth.add().host()), Setting.WITH_RESTORER, growth.add().name()),
        failure);
  }

  private Change again() {
    return Change.of(
        "grow/start-again/" + growth.add().name(),
        "start etcd again",
        growth.add().name(),
        "not running",
        "running");
  }
}
