package io.clusterrecovery;

import io.clusterrecovery.internal.journal.Journal;
import io.clusterrecovery.internal.journal.JournalEntry;
import java.util.List;

/**
 * The steps of a runbook with and without its {@link EarlyStart}. A run keeps the order in which it
 * began, and earlier releases knew only the plain one.
 *
 * @param current the steps of a new run; equal to the plain ones if nothing starts early
 */
record StepOrders(List<RunbookStep<?>> current, List<RunbookStep<?>> plain) {
  private static final String KEY = "order";

  List<RunbookStep<?>> of(RunbookPlan plan) {
    return plan.names().equals(names(plain)) ? plain : current;
  }

  /** {@return the steps of the journal's latest run} */
  List<RunbookStep<?>> of(Journal journal) {
    boolean early =
        journal.entries().stream()
            .anyMatch(entry -> entry.kind() == JournalEntry.Kind.VALUE && entry.key().equals(KEY));
    return early ? current : plain;
  }

  /** Records the order of a run that begins. */
  void record(List<RunbookStep<?>> steps, Journal journal) {
    if (!steps.equals(plain)) {
      journal.append(JournalEntry.Kind.VALUE, KEY, "early");
    }
  }

  static List<String> names(List<RunbookStep<?>> steps) {
    return steps.stream().map(step -> step.ref().name()).toList();
  }
}
