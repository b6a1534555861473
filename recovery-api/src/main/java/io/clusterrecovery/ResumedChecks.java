package io.clusterrecovery;

import io.clusterrecovery.internal.journal.Attempts;
import io.clusterrecovery.internal.shared.plan.Plans;
import java.util.List;
import java.util.Optional;

/**
 * Keeps the checks before the first change from blocking the service when a run is resumed. A new
 * host or the cloud may have failed since, while the restored cluster waits for its release.
 */
final class ResumedChecks {
  private final boolean begun;

  /** The steps up to the release, if the restore has succeeded and the release has not. */
  private final List<String> untilRelease;

  private List<Refusal> putOff = List.of();

  /** For a plan, or an operation by itself. */
  ResumedChecks() {
    this(Attempts.of(List.of()), List.of());
  }

  ResumedChecks(Attempts past, List<String> steps) {
    boolean waits =
        past.succeeded().contains(RecoveryPart.RESTORE.title())
            && !past.succeeded().contains(Plans.RELEASE);
    this.begun = !past.changes().isEmpty();
    this.untilRelease = steps.subList(0, waits ? steps.indexOf(Plans.RELEASE) + 1 : 0);
  }

  /** {@return whether an earlier attempt has begun a change} */
  boolean hasRunBegun() {
    return begun;
  }

  /** Keeps these refusals until after the release. Returns false if they must count at once. */
  boolean putOff(List<Refusal> refusals) {
    putOff = untilRelease.isEmpty() ? List.of() : refusals;
    return !putOff.isEmpty();
  }

  Optional<RefusedException> findRefusalBefore(String step) {
    return putOff.isEmpty() || untilRelease.contains(step)
        ? Optional.empty()
        : Optional.of(new RefusedException(putOff));
  }
}
