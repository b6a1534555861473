package io.clusterrecovery;

import io.clusterrecovery.internal.journal.Attempts;
import io.clusterrecovery.internal.journal.PermissionLog;
import io.clusterrecovery.internal.plan.PostponedPlan;
import io.clusterrecovery.internal.plan.StepInputs;
import io.clusterrecovery.internal.screen.FailureLines;
import io.clusterrecovery.internal.shared.plan.Expiry;
import io.clusterrecovery.internal.shared.plan.HazardEntry;
import io.clusterrecovery.internal.shared.plan.OldData;
import io.clusterrecovery.internal.stored.PlanVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The plan of a runbook that a person accepted, as the run is held to it.
 *
 * <p>Earlier steps change what later ones find, so a later step is held to less than its plan of
 * before: it may do fewer of the accepted changes, never another one. A step with a {@link
 * PostponedPlan} has no list of changes to be held to.
 */
interface AcceptedPlan {
  String PLAN_AGAIN = "Make a new plan and read it. Run the new plan if it is correct.";

  /** {@return why the step may not carry out this plan} */
  Optional<Refusal> refusal(String step, Plan now, PermissionLog log);

  /** {@return the plans that were accepted for this very attempt} */
  default List<Plan> justRead() {
    return List.of();
  }

  /** {@return the plans that were accepted for an earlier attempt, and still hold} */
  default List<Plan> earlier() {
    return List.of();
  }

  /** {@return whether the person has consented to this hazard of the step} */
  default boolean covers(String step, HazardEntry hazard) {
    return hazard.isShownIn(justRead());
  }

  /** Whatever steps come up with is accepted, but no hazard. */
  static AcceptedPlan anything() {
    return (step, now, log) -> Optional.empty();
  }

  /** Steps may look, but only these may change something. */
  static AcceptedPlan only(Set<String> steps) {
    return (step, now, log) -> {
      String found =
          "Step '%s' would now make changes: %s."
              .formatted(step, FailureLines.listed(now.changes()));
      return now.changes().isEmpty() || steps.contains(step)
          ? Optional.empty()
          : Optional.of(new Refusal(Code.RUN_ENDED, found, ResumeRules.NEXT));
    };
  }

  /** Holds all steps to a plan that was just accepted. */
  static AcceptedPlan of(RunbookPlan accepted) {
    return new AcceptedPlan() {
      @Override
      public Optional<Refusal> refusal(String step, Plan now, PermissionLog log) {
        return StepInputs.refusal(accepted, step, now, PLAN_AGAIN)
            .or(() -> accepted.of(step).flatMap(was -> otherChanges(step, was, now, PLAN_AGAIN)));
      }

      @Override
      public List<Plan> justRead() {
        return accepted.plans();
      }
    };
  }

  /**
   * Holds a resumed run to the plan in its journal. A step that has begun its changes goes on from
   * what is there, which is not what was planned.
   */
  static AcceptedPlan in(Attempts past) {
    Optional<RunbookPlan> accepted = past.accepted();
    Set<String> begun = past.changedSinceAcceptance();
    return new AcceptedPlan() {
      @Override
      public List<Plan> earlier() {
        return accepted.map(RunbookPlan::plans).orElse(List.of());
      }

      // A step that has begun has had its consent, and ResumeRules watches its loss.
      @Override
      public boolean covers(String step, HazardEntry hazard) {
        return begun.contains(step) || hazard.isShownIn(earlier());
      }

      @Override
      public Optional<Refusal> refusal(String step, Plan now, PermissionLog log) {
        return ResumeRules.refusal(step, now, past, log.lossOf(step).orElse(OldData.NONE))
            .or(() ->
                accepted.flatMap(whole -> StepInputs.refusal(whole, step, now, ResumeRules.NEXT)))
            .or(() ->
                accepted
                    .filter(whole -> !begun.contains(step))
                    .flatMap(whole -> whole.of(step))
                    .flatMap(was -> otherChanges(step, was, now, ResumeRules.NEXT)));
      }
    };
  }

  /** Refuses if anything differs from what was accepted, before the first step. */
  static void requireUnchanged(RunbookPlan accepted, RunbookPlan now) {
    PlanOrRefusal.requireUninterrupted(now.refusals());
    requireRunnable(accepted, accepted.differences(PlanDrift.align(accepted, now)));
  }

  /** Refuses if there are differences from the accepted plan, or if that has refusals. */
  static void requireRunnable(RunbookPlan accepted, List<String> differences) {
    PlanOrRefusal.requireUninterrupted(accepted.refusals());
    if (!differences.isEmpty()) {
      throw new RefusedException(drift(accepted, String.join("; ", differences)), null);
    }
    if (!accepted.refusals().isEmpty()) {
      throw new RefusedException(accepted.refusals());
    }
  }

  /** {@return the refusal of a plan that was not accepted, followed by the plan's own refusals} */
  static RefusedException otherFingerprint(String accepted, RunbookPlan now) {
    String found =
        "The accepted plan has the fingerprint %s, but the present plan has %s.%s"
            .formatted(
                accepted,
                now.fingerprint(),
                Expiry.applies(now.plans())
                    ? " A plan of this kind also expires after an hour or two."
                    : "");
    List<Refusal> refusals = new ArrayList<>(now.refusals());
    refusals.add(0, new Refusal(Code.PLAN_DRIFTED, found, PLAN_AGAIN));
    return new RefusedException(refusals);
  }

  private static Refusal drift(RunbookPlan accepted, String differences) {
    if (accepted.isOfOtherVersion()) {
      return PlanVersion.refusal(differences);
    }
    String found = "Something has changed since the plan was made: " + differences + ".";
    return new Refusal(Code.PLAN_DRIFTED, found, PLAN_AGAIN);
  }

  private static Optional<Refusal> otherChanges(String step, Plan accepted, Plan now, String next) {
    Set<String> ids = accepted.changes().stream().map(Change::id).collect(Collectors.toSet());
    List<Change> others = now.changes().stream().filter(c -> !ids.contains(c.id())).toList();
    if (others.isEmpty() || PostponedPlan.isOne(accepted)) {
      return Optional.empty();
    }
    boolean other = PlanVersion.isOther(accepted);
    String found =
        "Step '%s' would now make changes that are not in the accepted plan%s: %s."
            .formatted(
                step,
                other ? " (made by another version of the SDK)" : "",
                FailureLines.listed(others));
    Code code = other ? Code.PLAN_OF_OTHER_VERSION : Code.PLAN_DRIFTED;
    return Optional.of(new Refusal(code, found, next));
  }
}
