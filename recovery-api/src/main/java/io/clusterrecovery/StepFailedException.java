package io.clusterrecovery;

import io.clusterrecovery.internal.screen.FailureLines;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A step that failed after it had started. The changes in {@link #changed()} were made, and the
 * effect of {@link #unknown()} is not known.
 */
public final class StepFailedException extends RecoveryException {
  private static final long serialVersionUID = 1L;

  private final String unknown;

  /**
   * Creates a failure.
   *
   * @param found the problem that was found
   * @param changed the changes that were completed
   * @param unknown the action whose effect is unknown, or "nothing"
   * @param next what to do next
   */
  public StepFailedException(
      Code code,
      String found,
      List<Change> changed,
      String unknown,
      String next,
      @Nullable Throwable cause) {
    super(
        FailureLines.message(code, found, changed, unknown, next),
        code,
        found,
        changed,
        next,
        cause);
    this.unknown = unknown;
  }

  /** The failure of a run, which a step's has caused. */
  StepFailedException(
      String message, RecoveryException ofStep, List<Change> changed, String unknown) {
    super(message, ofStep.code(), ofStep.found(), changed, ofStep.next(), ofStep);
    this.unknown = unknown;
  }

  /** {@return the action whose effect is unknown, or "nothing"} */
  public String unknown() {
    return unknown;
  }
}
