package io.clusterrecovery.aws.internal.dns;

import io.clusterrecovery.Refusal;
import java.util.List;
import java.util.Optional;

/**
 * What is to be done to a zone: all refusals, or the edits.
 *
 * @param held what the zone holds afterwards, of every record that was named
 * @param notes records that stay unchanged, though they may lead to lost hosts
 */
public record DnsDecision(
    List<Refusal> refusals, List<DnsEdit> edits, List<Held> held, List<String> notes) {

  /** One record afterwards; empty if there shall be none. */
  record Held(RecordId id, Optional<RecordSeen> record) {}

  public DnsDecision {
    refusals = List.copyOf(refusals);
    edits = List.copyOf(edits);
    held = List.copyOf(held);
    notes = List.copyOf(notes);
  }

  long longestOldTtl() {
    return edits.stream().mapToLong(DnsEdit::oldTtl).max().orElse(0);
  }
}
