package io.clusterrecovery;

import io.clusterrecovery.internal.journal.Attempts;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.plan.Claims;
import io.clusterrecovery.internal.shared.plan.FactNames;
import io.clusterrecovery.internal.shared.plan.FinishedWork;
import io.clusterrecovery.internal.shared.plan.OldData;
import io.clusterrecovery.internal.shared.plan.Plans;
import io.clusterrecovery.internal.stored.Participants;
import io.clusterrecovery.internal.stored.PlanVersion;
import io.clusterrecovery.internal.stored.StoredOldData;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether a resumed run may go on with its restore, or give up other data. An approval
 * covers one plan of one outage, and a run can be resumed months later, or with other settings.
 *
 * <p>A resume needs a newly accepted plan in these cases:
 *
 * <ul>
 *   <li>The run has finished, and a step would now change something or fails, except an optional
 *       one that has failed before. Or it was rolled back, or its restore has succeeded and would
 *       run again.
 *   <li>The survivor, the lost masters, the new masters, the steps or their settings are not those
 *       of the accepted plan.
 *   <li>Somebody has abandoned the run, or taken its locks over.
 *   <li>The restore has found that etcd had quorum again; or nothing was changed yet, and it finds
 *       other facts.
 *   <li>The restored data has not started, and the old data has taken writes since, or can no
 *       longer be read.
 *   <li>A master that leaves has become a cluster of its own since.
 *   <li>A step that has changed nothing yet would make a change that the accepted plan lacks, and
 *       has not postponed.
 * </ul>
 */
final class ResumeRules {
  static final String NEXT =
      "Read the plan for the rest of the run, and accept it if it is correct: %s."
          .formatted(Setting.ACCEPT_REST);

  private ResumeRules() {}

  /**
   * A caller's own restore has no note. Its step has a name that journals store, and that stays.
   */
  static boolean isRestore(String step, Plan plan) {
    String restore = RecoveryPart.RESTORE.title();
    return Claims.of(plan).restore().isPresent()
        || step.equals(restore)
        || plan.operation().equals(restore);
  }

  /**
   * {@return why this step needs a newly accepted plan} A plan that refuses says more itself.
   *
   * @param before the loss with which the last attempt went on
   */
  static Optional<Refusal> refusal(String step, Plan now, Attempts past, OldData before) {
    if (!now.refusals().isEmpty()) {
      return Optional.empty();
    }
    if (!isRestore(step, now)) {
      return laterWrites(step, now, past, before);
    }
    if (isAnotherOutage(step, now, past)) {
      String found =
          "Run %s has restored quorum already, and would now restore it again."
              .formatted(past.run());
      String next = "If the survivor's etcd is only stopped, start it and resume the run. ";
      return Optional.of(new Refusal(Code.RUN_ENDED, found, next + NEXT));
    }
    if (past.lapsed().isPresent() && !now.changes().isEmpty()) {
      return drifted(past.lapsed().get());
    }
    return past.accepted()
        .flatMap(whole -> whole.of(step).flatMap(was -> drift(step, whole, was, now, past)))
        .or(() -> laterWrites(step, now, past, before));
  }

  /** A run without an accepted plan is held to the data that its last attempt has found. */
  private static Optional<Refusal> laterWrites(
      String step, Plan now, Attempts past, OldData before) {
    List<OldData> covered = new ArrayList<>();
    past.accepted()
        .flatMap(whole -> whole.of(step))
        .map(StoredOldData::acceptedIn)
        .ifPresent(covered::add);
    if (!before.isEmpty()) {
      covered.add(before);
    }
    OldData later = Claims.of(now).oldData().beyond(covered);
    return covered.isEmpty() || later.isEmpty()
        ? Optional.empty()
        : drifted(
            "The old data may have taken writes since this run's plan was accepted (%s)."
                .formatted(later.words()));
  }

  /** {@return whether what this step finds cannot belong to the run in the journal} */
  static boolean needsNewRun(String step, Plan now, Attempts past) {
    if (!isRestore(step, now)) {
      return false;
    }
    List<Code> codes = now.refusals().stream().map(Refusal::code).toList();
    if (codes.contains(Code.RUN_ENDED) || codes.contains(Code.PLAN_DRIFTED)) {
      return true;
    }
    Optional<Plan> accepted = past.accepted().flatMap(whole -> whole.of(step));
    return isAnotherOutage(step, now, past)
        || (codes.isEmpty() && accepted.filter(was -> hasOtherSurvivor(was, now)).isPresent());
  }

  private static boolean isAnotherOutage(String step, Plan now, Attempts past) {
    return past.succeeded().contains(step) && !now.changes().isEmpty();
  }

  private static boolean hasOtherSurvivor(Plan was, Plan now) {
    List<String> survivors = was.values(Participants.SURVIVOR);
    return survivors.isEmpty()
        ? !was.target().equals(now.target())
        : !survivors.equals(now.values(Participants.SURVIVOR));
  }

  private static Optional<Refusal> drift(
      String step, RunbookPlan whole, Plan was, Plan now, Attempts past) {
    List<Fact> masters = Participants.in(was);
    if (!masters.isEmpty() && !masters.equals(Participants.in(now))) {
      return drifted(
          "The accepted plan is for other masters: %s."
              .formatted(PlanDrift.between(masters, Participants.in(now))));
    }
    if (hasOtherSurvivor(was, now)) {
      return drifted(
          "The accepted plan is for %s, but the run would now restore %s."
              .formatted(was.target(), now.target()));
    }
    List<String> unseen = masters.isEmpty() ? Participants.notCovered(whole, step, now) : List.of();
    if (!unseen.isEmpty()) {
      String found =
          "The accepted plan does not show the addresses of these new masters: %s."
              .formatted(String.join(", ", unseen));
      Code code = PlanVersion.isOther(was) ? Code.PLAN_OF_OTHER_VERSION : Code.PLAN_DRIFTED;
      return Optional.of(new Refusal(code, found, NEXT));
    }
    // After a change, or in the words of another version, the facts differ anyway.
    boolean comparable = past.changes().isEmpty() && !PlanVersion.isOther(was);
    List<Fact> facts = was.facts().stream().filter(f -> !f.name().equals(FactNames.RUN)).toList();
    if (comparable
        && !now.changes().isEmpty()
        && !facts.equals(now.facts())
        && !FinishedWork.explains(Plans.withFacts(was, facts), now)) {
      return drifted(
          "Something has changed since the plan was accepted: %s."
              .formatted(PlanDrift.between(facts, now.facts())));
    }
    return Optional.empty();
  }

  private static Optional<Refusal> drifted(String found) {
    return Optional.of(new Refusal(Code.PLAN_DRIFTED, found, NEXT));
  }
}
