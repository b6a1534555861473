package io.clusterrecovery;

import io.clusterrecovery.internal.shared.failure.LibraryConflicts;
import io.clusterrecovery.internal.shared.failure.Refusals;
import io.clusterrecovery.internal.shared.plan.PlanEntry.Unseen;
import io.clusterrecovery.internal.shared.plan.Plans;
import io.clusterrecovery.internal.shared.threads.PendingCalls;
import io.clusterrecovery.internal.shared.threads.ReadOnlyWork;
import io.clusterrecovery.internal.shared.threads.TimeOuts;
import io.clusterrecovery.internal.shared.threads.UnreadNotes;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/** Looks at the world on behalf of a step; a failure to look is a reason to refuse. */
final class PlanOrRefusal {
  static final String UNREAD_TARGET = "target could not be read";

  private PlanOrRefusal() {}

  static <R> Prepared<R> of(RecoveryStep<R> step, RunContext run) {
    Prepared<R> prepared =
        PendingCalls.run(
            "the plan of '" + step.operation() + "'",
            () -> ReadOnlyWork.run(() -> lookWithNotes(step, run)));
    List<Code> codes = prepared.plan().refusals().stream().map(Refusal::code).toList();
    if (!Thread.currentThread().isInterrupted() || codes.equals(List.of(Code.INTERRUPTED))) {
      return prepared;
    }
    // An interrupted call looks like one without an answer, so nothing in that plan is reliable.
    Refusal interrupted =
        new Refusal(
            Code.INTERRUPTED,
            "The thread was interrupted while it planned '%s'.".formatted(step.operation()),
            "Start again when you are ready.");
    return refused(step, List.of(interrupted), new RefusedException(interrupted, null));
  }

  /**
   * Throws if these refusals are of a plan that an interrupt has cut short. Such a plan differs
   * from any other, although the world need not.
   */
  static void requireUninterrupted(List<Refusal> refusals) {
    Optional<Refusal> interrupt =
        refusals.stream().filter(why -> why.code() == Code.INTERRUPTED).findFirst();
    if (interrupt.isPresent()) {
      throw new RefusedException(interrupt.get(), null);
    }
  }

  private static <R> Prepared<R> lookWithNotes(RecoveryStep<R> step, RunContext run) {
    Set<String> unread = new TreeSet<>();
    Prepared<R> looked = UnreadNotes.collect(unread::add, () -> look(step, run));
    Plan plan = looked.plan();
    return unread.isEmpty()
        ? looked
        : new Prepared<>(
            Plans.adding(plan, unread.stream().map(Unseen::new).toList()), looked.act());
  }

  private static <R> Prepared<R> look(RecoveryStep<R> step, RunContext run) {
    try {
      return LibraryConflicts.refusing(() -> step.prepare(run));
    } catch (RecoveryException e) {
      TimeOuts.reportIfOne(e);
      return refused(step, Refusals.reasons(e), e);
    } catch (RuntimeException e) {
      String found = "The current state could not be read: " + FailureText.of(e) + ".";
      String next =
          "Nothing was changed. Read the stack trace and correct the cause, then try again.";
      return refused(step, List.of(new Refusal(Code.UNEXPECTED, found, next)), e);
    }
  }

  private static <R> Prepared<R> refused(
      RecoveryStep<R> step, List<Refusal> refusals, RuntimeException cause) {
    Plan.Builder plan = Plan.of(step.operation(), UNREAD_TARGET);
    refusals.forEach(plan::refuse);
    return new Prepared<>(plan.build(), new Failed<>(cause));
  }

  /** In the place of what would be done: nothing, because of this. */
  record Failed<R>(RuntimeException cause) implements Function<RunContext, R> {
    @Override
    public R apply(RunContext run) {
      throw cause;
    }
  }
}
