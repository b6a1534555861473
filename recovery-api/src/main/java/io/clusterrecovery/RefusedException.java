package io.clusterrecovery;

import io.clusterrecovery.internal.screen.FailureLines;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An operation that did not start: nothing was changed. Contains all reasons, not only the first.
 */
public final class RefusedException extends RecoveryException {

  private static final long serialVersionUID = 1L;

  private final transient List<Refusal> refusals;

  /**
   * Creates a refusal for one or more reasons.
   *
   * @param refusals the reasons, at least one; the first gives the code
   */
  public RefusedException(List<Refusal> refusals) {
    this(refusals, null);
  }

  /** Creates a refusal for one reason, with the exception that caused it. */
  public RefusedException(Refusal refusal, @Nullable Throwable cause) {
    this(List.of(refusal), cause);
  }

  RefusedException(List<Refusal> refusals, @Nullable Throwable cause) {
    this(FailureLines.UNCHANGED, refusals, cause);
  }

  private RefusedException(String heading, List<Refusal> refusals, @Nullable Throwable cause) {
    super(
        message(heading, refusals),
        refusals.get(0).code(),
        refusals.get(0).found(),
        List.of(),
        refusals.get(0).next(),
        cause);
    this.refusals = List.copyOf(refusals);
  }

  /** {@return all reasons} */
  public List<Refusal> refusals() {
    return refusals == null ? List.of(new Refusal(code(), found(), next())) : refusals;
  }

  /** {@return the same, with words that are true of a run whose earlier steps have made changes} */
  RefusedException afterChanges() {
    RefusedException told =
        new RefusedException("Refused, after earlier changes of the run.", refusals(), getCause());
    told.setStackTrace(getStackTrace());
    Stream.of(getSuppressed()).forEach(told::addSuppressed);
    return told;
  }

  private static String message(String heading, List<Refusal> refusals) {
    return refusals.stream()
        .map(Refusal::toString)
        .collect(Collectors.joining("\n  ", heading + "\n  ", ""));
  }
}
