package io.clusterrecovery;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.internal.screen.PlanDialog;
import io.clusterrecovery.internal.shared.plan.ForwardingStep;
import java.util.List;
import java.util.function.Function;

/**
 * One operation of a recovery. All operations work in the same way: read the current state, make a
 * plan, show the plan, carry it out, verify the result.
 *
 * <p>Implementations are immutable, thread-safe, and safe to run again. If the wanted state is
 * already reached, the plan has no changes, and carrying it out only verifies the state.
 *
 * @param <R> the result
 */
public interface RecoveryStep<R> {

  /** {@return the name of the operation, as plans and errors show it, such as "restore quorum"} */
  String operation();

  /**
   * Reads the current state and makes a plan. Changes nothing. Never throws for a refusal: the plan
   * contains all refusals.
   */
  Prepared<R> prepare(RunContext run);

  /** {@return this step with a converted result} */
  default <T> RecoveryStep<T> map(Function<? super R, ? extends T> result) {
    requireNonNull(result, "result");
    return new ForwardingStep<>(
        this,
        run -> {
          Prepared<R> own = prepare(run);
          return new Prepared<>(own.plan(), own.act().andThen(result));
        });
  }

  /**
   * {@return the hosts this step changes} All of them that can be reached are locked before the
   * first change, so that no other run changes them at the same time.
   */
  default List<RemoteHost> hosts() {
    return List.of();
  }

  /** {@return the plan of this step} Changes nothing, and never throws for a refusal. */
  default Plan plan() {
    return RunContext.standalone().plan(this);
  }

  /**
   * Carries out a plan that {@link #plan()} has made, and verifies the result. An operation's own
   * verb, such as {@code restore(plan)}, does the same.
   *
   * @throws RefusedException if the plan has refusals, is another operation's, or is outdated;
   *     nothing was changed
   * @throws StepFailedException if the step failed after its first change
   * @throws TimedOutException if a wait reached its limit after the first change
   */
  default R run(Plan accepted) {
    return RunContext.standalone().carryOut(this, requireNonNull(accepted, "accepted"));
  }

  /**
   * Prints the plan, asks for "yes", carries that plan out, and prints the result. Uses {@code
   * System.out}, and reads one line of {@code System.in}. Never asks about a plan with refusals.
   *
   * @throws RefusedException with the plan's refusals; or with {@link Code#NOT_CONFIRMED} after any
   *     other answer, and at the end of the input
   * @throws RecoveryException as {@link #run(Plan)}
   */
  default R confirmAndRun() {
    return PlanDialog.confirmAndRun(this);
  }
}
