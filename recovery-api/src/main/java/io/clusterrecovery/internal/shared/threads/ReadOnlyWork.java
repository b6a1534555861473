package io.clusterrecovery.internal.shared.threads;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * Marks work that changes nothing of the cluster, such as the making of a plan. A host may end the
 * commands of such work at an interrupt, or repeat them; any other command may change the host, and
 * must run to its end.
 *
 * <p>The mark covers the threads that the work starts, until the work returns.
 */
public final class ReadOnlyWork {
  private static final ThreadLocal<AtomicBoolean> ACTIVE = new InheritableThreadLocal<>();

  private ReadOnlyWork() {}

  public static <T> T run(Supplier<T> work) {
    if (isActive()) {
      return work.get();
    }
    AtomicBoolean mark = new AtomicBoolean(true);
    ACTIVE.set(mark);
    try {
      return work.get();
    } finally {
      mark.set(false);
      ACTIVE.remove();
    }
  }

  public static boolean isActive() {
    AtomicBoolean mark = ACTIVE.get();
    return mark != null && mark.get();
  }
}
