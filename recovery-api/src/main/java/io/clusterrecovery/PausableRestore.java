package io.clusterrecovery;

import java.util.function.Consumer;

/**
 * A restore after which controllers can wait. They would act on the restored state at once: delete
 * pods of newer deployments, detach volumes, remove nodes.
 *
 * @param <R> the result of the restore
 */
public interface PausableRestore<R> extends RecoveryStep<R> {

  /**
   * {@return this restore, after which controllers wait if the run {@linkplain
   * RunContext#asksBeforeChanges asks somebody} before each change}
   */
  RecoveryStep<R> pausing();

  /**
   * {@return the step that shows what went back in time, and lets the controllers start} It changes
   * nothing if no controllers wait.
   */
  RecoveryStep<Boolean> releasing();

  /**
   * {@return the same step, with work between the opening of the API and the start of the
   * controllers} If that work throws, the controllers stay held. The default implementation has no
   * such moment, and leaves the work out.
   */
  default RecoveryStep<Boolean> releasing(Consumer<RunContext> beforeControllers) {
    return releasing();
  }
}
