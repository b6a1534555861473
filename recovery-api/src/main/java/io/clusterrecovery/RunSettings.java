package io.clusterrecovery;

import io.clusterrecovery.internal.Deadline;
import io.clusterrecovery.internal.journal.DecisionLog;
import io.clusterrecovery.internal.journal.RunMemory;
import io.clusterrecovery.internal.journal.TaskLog;
import io.clusterrecovery.internal.locks.HostLocks;
import io.clusterrecovery.internal.report.TimeLedger;
import io.clusterrecovery.internal.shared.plan.Goal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.slf4j.LoggerFactory;

/** The state that all steps of one run share. */
record RunSettings(
    RunId runId,
    Clock clock,
    EventListener listener,
    Confirmation confirmation,
    Deadline deadline,
    RunMemory memory,
    RunPermissions permissions,
    DecisionLog decisions,
    TaskLog tasks,
    TimeLedger times,
    BetweenStepsObserver looks,
    ResumedChecks checks,
    Map<String, Goal> goals) {

  /** The run whose event a listener is given on this thread. */
  static final ScopedValue<RunId> TELLING = ScopedValue.newInstance();

  HostLocks locks() {
    return permissions.locks();
  }

  /** {@return the same with locks of its own, for an operation by itself} */
  RunSettings lockingByItself() {
    return new RunSettings(
        runId,
        clock,
        listener,
        confirmation,
        deadline,
        memory,
        permissions.another(),
        decisions,
        tasks,
        times,
        looks,
        checks,
        goals);
  }

  /** {@return the same with another deadline} */
  RunSettings until(Deadline end) {
    return new RunSettings(
        runId,
        clock,
        listener,
        confirmation,
        end,
        memory,
        permissions,
        decisions,
        tasks,
        times,
        looks,
        checks,
        goals);
  }

  /** {@return the same, where each call and each wait has at most this limit} */
  RunSettings briefly(Duration limit) {
    return until(deadline.eachWithin(limit));
  }

  /** {@return the same under an earlier run's id, without the values of this one} */
  RunSettings continuing(RunId earlier) {
    return new RunSettings(
        earlier,
        clock,
        listener,
        confirmation,
        deadline,
        new RunMemory(null),
        permissions,
        decisions,
        tasks,
        times,
        looks,
        checks,
        goals);
  }

  /** Records a decision, unless the run has recorded it before. */
  void decided(String step, Decision.Kind kind, String what) {
    decisions
        .add(clock.now(), kind, what)
        .ifPresent(decision -> tell(new Event.Decided(decision.at(), step, decision)));
  }

  /** Records what a plan contains only because the caller said so. */
  void decided(String step, List<String> vouched, List<String> forced) {
    vouched.forEach(claim -> decided(step, Decision.Kind.VOUCHED, claim));
    forced.forEach(check -> decided(step, Decision.Kind.FORCED, check));
  }

  /** One event after the other, whichever threads of the run they come from. */
  void tell(Event event) {
    try {
      synchronized (listener) {
        ScopedValue.where(TELLING, runId).run(() -> listener.on(event));
      }
    } catch (RuntimeException e) {
      // Not a field: without a provider, SLF4J prints a notice when it is first used.
      LoggerFactory.getLogger(RunContext.class)
          .warn("an event listener failed; the recovery continues", e);
    }
  }
}
