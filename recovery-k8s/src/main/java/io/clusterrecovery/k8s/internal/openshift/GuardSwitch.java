package io.clusterrecovery.k8s.internal.openshift;

import io.clusterrecovery.Poll;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Wait;
import io.clusterrecovery.internal.shared.plan.InnerSteps;
import io.clusterrecovery.internal.shared.plan.OpenTasks;
import io.clusterrecovery.internal.shared.plan.TaskSubject;
import io.clusterrecovery.k8s.internal.api.Denials;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import java.time.Duration;
import java.util.List;

/** Turns the quorum guard off and on. An API server that goes away meanwhile is waited for. */
final class GuardSwitch {
  private static final Duration PACE = Duration.ofSeconds(1);

  private static final String TASK = "Turn the quorum guard on again: ";

  private final KubeApi api;
  private final Duration limit;
  private final RunContext run;
  private GuardState seen;
  private boolean mayBeOff;

  GuardSwitch(KubeApi api, Duration limit, GuardState seen, RunContext run) {
    this.api = api;
    this.limit = limit;
    this.seen = seen;
    this.mayBeOff = seen.isOff();
    this.run = run;
  }

  void off() {
    run.change(
        GuardRules.OFF,
        () -> {
          mayBeOff = true;
          turn(true);
        });
    run.remainsFor(TaskSubject.QUORUM_GUARD.name(), List.of(TASK + seen.command()));
    run.line("The quorum guard is off. If this program dies, " + advice());
  }

  void on() {
    run.change(GuardRules.ON, () -> turn(false));
    resolveTask(run);
    run.line("The quorum guard is on again.");
  }

  /** Also an earlier attempt may have left the task to turn the guard on. */
  static void resolveTask(RunContext run) {
    OpenTasks.close(run, TaskSubject.QUORUM_GUARD.name());
  }

  /** An interrupt waits until that is done; another one does not. */
  RuntimeException onAfter(RuntimeException failure) {
    if (!mayBeOff) {
      return failure;
    }
    return InnerSteps.cleanUpAfter(failure, run, this::on, (one, two) -> both(one, two, failure));
  }

  /** {@return the failure to turn it on, with what to do about it} */
  RecoveryException leftOff(RecoveryException failure) {
    String found = "The quorum guard is still off. " + failure.found();
    return run.failure(failure.code(), found, "Now " + advice() + " " + failure.next(), failure);
  }

  private RecoveryException both(
      RecoveryException first, RecoveryException second, RuntimeException failure) {
    return run.failure(
        first.code(),
        "%s In addition, the quorum guard is still off: %s"
            .formatted(first.found(), second.found()),
        "%s Until you run the step again, the guard stays off: %s"
            .formatted(first.next(), advice()),
        failure);
  }

  private String advice() {
    return "run the step again, or turn the guard on by: " + seen.command();
  }

  private void turn(boolean off) {
    Denials.await(
        run,
        Wait.named("the quorum guard is " + (off ? "off" : "on"), limit).every(PACE),
        () -> turned(off));
  }

  /** The object is read anew, so that what others have changed meanwhile stays. */
  private Poll<Boolean> turned(boolean off) {
    GuardState now = new GuardState(api.get(EtcdOperator.PATH).body());
    if (now.isOff() != off) {
      now =
          new GuardState(
              api.patch(EtcdOperator.PATH, off ? now.turningOff() : now.turningOn()).body());
    }
    seen = now;
    return now.isOff() == off ? Poll.done(true) : Poll.notYet("somebody else has changed it back");
  }
}
