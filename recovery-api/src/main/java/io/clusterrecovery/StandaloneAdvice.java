package io.clusterrecovery;

import io.clusterrecovery.internal.shared.failure.Refusals;
import io.clusterrecovery.internal.shared.plan.Plans;
import io.clusterrecovery.internal.text.UnknownEffect;
import java.util.List;
import java.util.stream.Stream;

/** Rewords the steps' advice for an operation by itself, which has no run to resume. */
final class StandaloneAdvice {
  private StandaloneAdvice() {}

  static String reword(String advice) {
    return advice
        .replaceAll("\\bResume the run\\b", "Plan and run the operation again")
        .replaceAll("\\bresume the run\\b", "plan and run the operation again")
        .replaceAll("\\bA resume\\b", "A new plan");
  }

  private static List<Refusal> reword(List<Refusal> refusals) {
    return refusals.stream()
        .map(one -> new Refusal(one.code(), one.found(), reword(one.next())))
        .toList();
  }

  static Plan reword(Plan plan) {
    return Plans.withRefusals(plan, reword(plan.refusals()));
  }

  static RecoveryException reword(RecoveryException failure) {
    List<Refusal> reasons = Refusals.reasons(failure);
    if (reword(reasons).equals(reasons)) {
      return failure;
    }
    RecoveryException reworded = copy(failure, reword(failure.next()));
    reworded.setStackTrace(failure.getStackTrace());
    Stream.of(failure.getSuppressed()).forEach(reworded::addSuppressed);
    return reworded;
  }

  private static RecoveryException copy(RecoveryException e, String next) {
    // A stack trace would show the old advice of a cause that says the same.
    Throwable cause =
        e.getCause() instanceof RecoveryException inner ? reword(inner) : e.getCause();
    if (e instanceof RefusedException refused) {
      return new RefusedException(reword(refused.refusals()), cause);
    }
    return e instanceof TimedOutException late
        ? new TimedOutException(
            late.waitingFor(), late.limit(), e.found(), e.changed(), late.unknown(), next, cause)
        : new StepFailedException(
            e.code(), e.found(), e.changed(), UnknownEffect.of(e), next, cause);
  }
}
