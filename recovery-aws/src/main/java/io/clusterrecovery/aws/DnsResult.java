package io.clusterrecovery.aws;

import io.clusterrecovery.Change;
import io.clusterrecovery.aws.internal.dns.DnsEdit;
import io.clusterrecovery.aws.internal.dns.DnsOutcome;
import io.clusterrecovery.internal.screen.RemainingTasks;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The current records of the zone, and the data for a rollback. Immutable and thread-safe. */
public final class DnsResult {
  private final DnsOutcome outcome;

  DnsResult(DnsOutcome outcome) {
    this.outcome = outcome;
  }

  /** {@return the id of the zone} */
  public String zoneId() {
    return outcome.zoneId();
  }

  /**
   * {@return each record that was given or has a new address, read back; without deleted records}
   */
  public List<DnsRecord> records() {
    return outcome.records();
  }

  /**
   * {@return the records that this run has replaced or deleted, as they were before} A resumed run
   * includes those of its earlier attempts. An alias has no values.
   */
  public List<DnsRecord> previous() {
    return outcome.previous();
  }

  /** {@return the changes of this call; empty if nothing had to change} */
  public List<Change> changed() {
    return outcome.changed();
  }

  /**
   * {@return the time until which resolvers may return old answers} This is in the past, unless an
   * old TTL was longer than the limit of the wait. Empty if nothing was changed.
   */
  public Optional<Instant> staleUntil() {
    return outcome.staleUntil();
  }

  /** {@return the tasks that people must still do, such as for records that stay unchanged} */
  public List<String> remaining() {
    return outcome.remaining();
  }

  /** {@return the edits of this run, also those from before a resume} */
  List<DnsEdit> edits() {
    return outcome.edits();
  }

  @Override
  public String toString() {
    String text =
        "hosted zone %s%s%s"
            .formatted(
                zoneId(),
                records().stream().map(record -> "\n  " + record).collect(Collectors.joining()),
                Change.lines(changed()));
    return RemainingTasks.after(text, remaining());
  }
}
