package io.clusterrecovery.aws.internal.dns;

import io.clusterrecovery.Refusal;
import io.clusterrecovery.internal.shared.plan.HazardEntry;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The decision on a zone: all refusals, or the edits.
 *
 * @param held what the zone holds afterwards, of every record that was named
 * @param tasks what people must do besides, as far as these rules know
 * @param warnings what a person must know before accepting
 */
public record DnsDecision(
    List<Refusal> refusals,
    List<DnsEdit> edits,
    List<Held> held,
    List<String> tasks,
    List<String> warnings,
    List<HazardEntry> hazards) {

  /** One record afterwards; empty if there shall be none. */
  record Held(RecordId id, Optional<RecordSeen> record) {}

  public DnsDecision {
    refusals = List.copyOf(refusals);
    edits = List.copyOf(edits);
    held = List.copyOf(held);
    tasks = List.copyOf(tasks);
    warnings = List.copyOf(warnings);
    hazards = List.copyOf(hazards);
  }

  /** {@return the names of the records that it changes or relies on} */
  Set<String> names() {
    return Stream.concat(held().stream().map(Held::id), edits().stream().map(DnsEdit::id))
        .map(RecordId::name)
        .collect(Collectors.toSet());
  }
}
