package io.clusterrecovery;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A recovery that failed or was refused. The type says which changes may have been made.
 *
 * <ul>
 *   <li>{@link RefusedException}: nothing was changed.
 *   <li>{@link StepFailedException}: the changes in {@link #changed()} were made, and the effect of
 *       one action is unknown.
 *   <li>{@link TimedOutException}: the changes in {@link #changed()} were made, but a wait reached
 *       its limit.
 * </ul>
 *
 * <p>The message is {@linkplain Printable escaped}; the accessors have the true text.
 */
public abstract sealed class RecoveryException extends RuntimeException
    permits RefusedException, StepFailedException, TimedOutException {
  private static final long serialVersionUID = 1L;

  private final Code code;
  private final String found;
  private final transient List<Change> changed;
  private final String next;

  RecoveryException(
      String message,
      Code code,
      String found,
      List<Change> changed,
      String next,
      @Nullable Throwable cause) {
    super(message, cause);
    this.code = code;
    this.found = found;
    this.changed = List.copyOf(changed);
    this.next = next;
  }

  /** {@return the stable name of the reason} */
  public Code code() {
    return code;
  }

  /** {@return what was found} */
  public String found() {
    return found;
  }

  /** {@return the changes that were completed before, in order} */
  public List<Change> changed() {
    return changed == null ? List.of() : changed;
  }

  /** {@return what to do next} */
  public String next() {
    return next;
  }
}
