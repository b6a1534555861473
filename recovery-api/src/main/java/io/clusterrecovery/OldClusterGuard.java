package io.clusterrecovery;

import io.clusterrecovery.internal.shared.plan.Plans;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;

/**
 * Keeps a run from building on restored data while the old cluster serves again. A restore or a
 * growth gives it a look, and each later change passes here. Thread-safe.
 */
final class OldClusterGuard {
  /** The ids of changes that start an API server, or change members, DNS or targets. */
  private static final List<String> ALWAYS_ASKED =
      List.of(
          "restart/",
          Plans.OPEN_API,
          "grow/add-",
          "grow/remove/",
          "remove/",
          Plans.RECORD,
          Plans.TARGETS);

  private final Map<String, Supplier<Optional<Refusal>>> looks = new ConcurrentSkipListMap<>();
  private final Set<String> begunSteps = ConcurrentHashMap.newKeySet();
  private volatile boolean stopped;

  /** Takes a look from a step that has just made it. */
  void add(String step, String name, Supplier<Optional<Refusal>> look) {
    looks.put(name, look);
    begunSteps.add(step);
  }

  boolean hasLook() {
    return !looks.isEmpty();
  }

  /** {@return whether it has found the old cluster} No further step of the attempt may run then. */
  boolean hasStopped() {
    return stopped;
  }

  /**
   * Asks before the listed changes, and before the first change of each step, which covers a
   * caller's own DNS or load balancer. It never interrupts a join or an undo: a voter that is added
   * and not started would cost quorum.
   */
  void requireBefore(String step, Change change) {
    if (begunSteps.add(step) || ALWAYS_ASKED.stream().anyMatch(change.id()::startsWith)) {
      requireNone();
    }
  }

  /** Throws if the old cluster serves, or if a look cannot tell. */
  void requireNone() {
    Optional<Refusal> found =
        Concurrently.map(List.copyOf(looks.values()), Supplier::get).stream()
            .flatMap(Optional::stream)
            .findFirst();
    if (found.isPresent()) {
      stopped = true;
      throw new RefusedException(found.get(), null);
    }
  }
}
