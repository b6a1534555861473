package io.clusterrecovery.internal.stored;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Change;
import io.clusterrecovery.Fact;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Refusal;
import java.util.List;

/** A {@link Plan} as journals and reports have it. A fingerprint hashes this, without the notes. */
public record StoredPlan(
    String operation,
    String target,
    List<Fact> facts,
    List<Change> changes,
    List<Refusal> refusals,
    List<String> forced,
    List<String> notes) {
  public static StoredPlan of(Plan plan) {
    return new StoredPlan(
        plan.operation(),
        plan.target(),
        plan.facts(),
        plan.changes(),
        plan.refusals(),
        plan.forced(),
        StoredNotes.write(plan));
  }

  public Plan read() {
    requireNonNull(facts, "facts");
    return new Plan(
        operation,
        target,
        facts,
        changes,
        refusals,
        forced,
        requireNonNull(notes, "notes").stream()
            .map(note -> StoredNotes.read(note, facts))
            .toList());
  }
}
