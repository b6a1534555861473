package io.clusterrecovery.internal.shared.plan;

import io.clusterrecovery.Poll;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Wait;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Looks at the component that a wait is for. A wait asks it now and then whether to give up, and at
 * its limit for the reason. So a module that knows only an API gets the explanation of one that
 * knows the host.
 */
public abstract class WaitWatch {
  private static final ThreadLocal<WaitWatch> CURRENT = new ThreadLocal<>();

  /** {@return why more waiting is of no use; empty as long as the component may come up} */
  public abstract Optional<Refusal> findFailure();

  /** {@return what is known about the component's state} */
  public abstract Optional<Refusal> explain();

  /** Does the work. This watches each of its waits in this thread. */
  public final <T> T during(Supplier<T> work) {
    WaitWatch outer = CURRENT.get();
    CURRENT.set(this);
    try {
      return work.get();
    } finally {
      CURRENT.set(outer);
    }
  }

  /** Watches one wait. */
  public final <T> T await(RunContext run, Wait wait, Supplier<Poll<T>> probe) {
    return during(() -> run.await(wait, probe));
  }

  public static Optional<WaitWatch> current() {
    return Optional.ofNullable(CURRENT.get());
  }
}
