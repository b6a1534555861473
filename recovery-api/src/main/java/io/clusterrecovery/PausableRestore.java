package io.clusterrecovery;

import java.util.List;
import java.util.Optional;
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

  /**
   * {@return why no DNS name may lead to these new masters yet: workers would reach an API server
   * there, while the controllers wait} The default implementation sees no reason.
   */
  default Optional<String> findWayPastHold(R restored, List<Master> fresh) {
    return Optional.empty();
  }
}
