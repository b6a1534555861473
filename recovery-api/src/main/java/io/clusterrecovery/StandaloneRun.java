package io.clusterrecovery;

import io.clusterrecovery.internal.shared.plan.SingleOperation;
import io.clusterrecovery.internal.stored.StoredOldData;

/** The {@link SingleOperation} of a context that no runbook has made. */
final class StandaloneRun extends SingleOperation {
  private final RunContext run;

  StandaloneRun(RunContext run) {
    this.run = run;
  }

  @Override
  public State state() {
    return new State(
        run.settings().memory().valuesOf(run.step()).entrySet().stream()
            .map(one -> new Value(one.getKey(), one.getValue()))
            .toList(),
        run.permissions().acceptedLoss().map(StoredOldData::write).orElse(""),
        run.remaining());
  }

  @Override
  public void continueRun(RunId earlier, State state) {
    run.replaceSettings(run.settings().continuing(earlier));
    state.values().forEach(one -> run.once(one.key(), one::value));
    if (!state.acceptedLoss().isEmpty()) {
      run.permissions().recordAcceptedLoss(StoredOldData.read(state.acceptedLoss()));
    }
  }

  @Override
  public void beforeEachChange(Runnable action) {
    run.permissions().setBeforeChange(action);
  }

  @Override
  public boolean hasAcceptedPlan() {
    return run.permissions().isAccepted();
  }
}
