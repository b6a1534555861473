package io.clusterrecovery;

import io.clusterrecovery.internal.journal.Journal;
import io.clusterrecovery.internal.journal.JournalEntry;
import io.clusterrecovery.internal.journal.RunMemory;
import io.clusterrecovery.internal.plan.PostponedPlan;
import io.clusterrecovery.internal.shared.files.Json;
import io.clusterrecovery.internal.shared.plan.HazardEntry;
import java.util.List;

/**
 * The hazards at which a run has stopped. No plan can look into a step that is built during the
 * run, so the journal keeps them, and the plan of a resume shows them for consent.
 */
final class UnforeseenHazards {
  private static final String KEY = "/hazard without consent: ";

  private UnforeseenHazards() {}

  static void keep(String step, HazardEntry hazard, RunMemory memory) {
    memory.once(step + KEY + hazard.kind() + " " + hazard.subject(), () -> Json.write(hazard));
  }

  /** {@return those of the steps that this plan cannot show} */
  static List<HazardEntry> find(RunbookPlan rest, Journal journal) {
    return journal.entries().stream()
        .filter(entry -> entry.kind() == JournalEntry.Kind.VALUE && entry.key().contains(KEY))
        .filter(entry ->
            rest.of(entry.key().substring(0, entry.key().indexOf(KEY)))
                .filter(plan -> !PostponedPlan.isOne(plan))
                .isEmpty())
        .map(entry -> Json.read(entry.detail(), HazardEntry.class))
        .toList();
  }
}
