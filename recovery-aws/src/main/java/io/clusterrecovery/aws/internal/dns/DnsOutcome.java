package io.clusterrecovery.aws.internal.dns;

import io.clusterrecovery.Change;
import io.clusterrecovery.aws.DnsRecord;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A run's result for a zone.
 *
 * @param records each record that was named, read back
 * @param changed what this call changed
 * @param staleUntil until when resolvers may give an old answer; empty if nothing was changed
 * @param edits what the run changed, also before it was resumed
 * @param remaining the tasks that are left to people
 */
public record DnsOutcome(
    String zoneId,
    List<DnsRecord> records,
    List<Change> changed,
    Optional<Instant> staleUntil,
    List<DnsEdit> edits,
    List<String> remaining) {
  public DnsOutcome {
    records = List.copyOf(records);
    changed = List.copyOf(changed);
    edits = List.copyOf(edits);
    remaining = List.copyOf(remaining);
  }

  /** {@return the records that the edits have replaced or deleted} */
  public List<DnsRecord> previous() {
    return edits.stream().flatMap(edit -> edit.before().stream()).map(DnsExecution::told).toList();
  }
}
