package io.clusterrecovery.aws.internal.dns;

import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Somebody else has changed records in the meantime. This is the cause of a failure with the code
 * {@code CONCURRENT_CHANGE}, and contains both values as data. Immutable.
 */
public final class DnsConflictException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final transient List<Conflict> conflicts;

  /**
   * One record with an unexpected value.
   *
   * @param record its name and type
   * @param expected the expected value, or "absent"
   * @param found the current value, or "absent"
   */
  public record Conflict(String record, String expected, String found) {
    @Override
    public String toString() {
      return "%s was %s, but is now %s".formatted(record, expected, found);
    }
  }

  /**
   * Creates an exception for these records.
   *
   * @param cause the error from Route 53, or null if the records were read back
   */
  public DnsConflictException(List<Conflict> conflicts, @Nullable Throwable cause) {
    super(conflicts.stream().map(Conflict::toString).collect(Collectors.joining("; ")), cause);
    this.conflicts = List.copyOf(conflicts);
  }

  /** {@return the records that differ} */
  public List<Conflict> conflicts() {
    return conflicts == null ? List.of() : conflicts;
  }
}
