package io.clusterrecovery.etcd.internal.growth;

import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Code;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.TimedOutException;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.etcd.internal.growth.LearnerCalls.Standing;
import io.clusterrecovery.internal.shared.plan.TaskSubject;
import java.util.List;

/**
 * Cleans up after a member whose growth has failed. A learner that may never come is not left
 * behind; but a voter is never stopped, and neither is one that may be a voter: of two voters, both
 * are needed.
 */
final class GrowthUndo {
  private final EtcdEndpoints cluster;
  private final MemberGrowth growth;
  private final LearnerCalls learner;
  private final RunContext run;

  GrowthUndo(EtcdEndpoints cluster, MemberGrowth growth, LearnerCalls learner, RunContext run) {
    this.cluster = cluster;
    this.growth = growth;
    this.learner = learner;
    this.run = run;
  }

  enum Ended {
    /** It votes all the same: only the answer was lost. */
    VOTES,
    /** The cluster does not list it any more, and its etcd is stopped. */
    UNDONE
  }

  /** Ends what adds the member by itself: while it runs, no list tells what will become of it. */
  void endStarter(RecoveryException failure) {
    try {
      growth.start().ending().ifPresent(ending -> run.change(ending, growth.start()::end));
    } catch (RecoveryException e) {
      throw failed(
          failure,
          "The SDK does not know whether %s still runs, so it undid nothing: %s"
              .formatted(growth.start(), sentence(e)),
          "It may still add %s. When %s can be reached, run the step again to continue from there."
              .formatted(name(), host()),
          e);
    }
  }

  /** Ends a growth that failed; throws a failure that says more if that cannot be done. */
  Ended after(RecoveryException failure) {
    Standing standing = standing(failure);
    if (standing == Standing.VOTER) {
      run.change(
          growth.vote(), () -> run.line(name() + " is a voter: only etcd's answer was lost."));
      return Ended.VOTES;
    }
    run.change(
        growth.undo(standing),
        () -> {
          remove(failure);
          warnOfTwoVoters();
          disarm(failure);
          stop(failure, standing);
        });
    growth.actions().forEach(action -> action.change().ifPresent(run::markUndone));
    return Ended.UNDONE;
  }

  private void warnOfTwoVoters() {
    if (learner.voters() == 2) {
      run.remainsFor(
          TaskSubject.TWO_VOTERS.name(),
          List.of(
              "Add a third voter. Without %s, etcd has 2 voters and needs both for quorum."
                  .formatted(name())));
    }
  }

  private Standing standing(RecoveryException failure) {
    try {
      return learner.proven();
    } catch (RecoveryException e) {
      throw failed(
          failure,
          "The SDK does not know whether %s is a voter now, so it undid nothing: %s"
              .formatted(name(), sentence(e)),
          "Do not stop etcd on %s, because quorum may need it. Check the member list of %s and etcd's logs. When etcd answers reads again, run the step again."
              .formatted(host(), cluster),
          e);
    }
  }

  private void remove(RecoveryException failure) {
    try {
      learner.remove();
    } catch (RecoveryException e) {
      throw failed(
          failure,
          "The SDK could not remove %s from the cluster again: %s".formatted(name(), sentence(e)),
          "Check the member list of %s and etcd on %s, then run the step again to continue from there."
              .formatted(cluster, host()),
          e);
    }
  }

  /** A learner over its quota stops the writes of the whole cluster, also after its removal. */
  private void disarm(RecoveryException failure) {
    try {
      if (learner.leftNoSpaceAlarm()) {
        learner.disarmNoSpace();
        run.line("The alarm NOSPACE of the removed member " + name() + " is disarmed.");
      }
    } catch (RecoveryException e) {
      failure.addSuppressed(e);
      run.line("The SDK could not check etcd's alarms: " + sentence(e));
    }
  }

  /** Only a member that the cluster is proven not to list any more may be stopped. */
  private void stop(RecoveryException failure, Standing standing) {
    try {
      growth.start().undo();
    } catch (RecoveryException e) {
      throw failed(
          failure,
          "%s could not stop its etcd and move its data aside: %s"
              .formatted(
                  standing == Standing.ABSENT
                      ? name() + " is not a member, but the SDK"
                      : "The SDK removed " + name() + " from the cluster, but",
                  sentence(e)),
          "The cluster is as it was before. When %s can be reached, run the step again: the SDK then moves the old data aside."
              .formatted(host()),
          e);
    }
  }

  private RecoveryException failed(
      RecoveryException failure, String besides, String next, RecoveryException second) {
    Code code = second.code() == Code.INTERRUPTED ? Code.INTERRUPTED : failure.code();
    RecoveryException both = run.failure(code, sentence(failure) + " " + besides, next, failure);
    both.addSuppressed(second);
    return both;
  }

  private static String sentence(RecoveryException e) {
    String found =
        e instanceof TimedOutException t
            ? "The SDK waited too long for: %s; last seen: %s".formatted(t.waitingFor(), t.found())
            : e.found();
    return found.endsWith(".") ? found : found + ".";
  }

  private String name() {
    return growth.add().name();
  }

  private String host() {
    return labelOf(growth.add().host());
  }
}
