package io.clusterrecovery;

import io.clusterrecovery.internal.journal.Journal;
import java.util.List;

/** The order of a runbook's steps. A run keeps the order in which it began. */
interface RunOrder {
  List<RunbookStep<?>> ofNewRun();

  /** {@return the steps in the order of a plan, if they can run so; else those of a new run} */
  default List<RunbookStep<?>> of(RunbookPlan plan) {
    return ofNewRun();
  }

  /** {@return the steps of the journal's latest run} */
  default List<RunbookStep<?>> of(Journal journal) {
    return ofNewRun();
  }

  /** Records the order of a run that begins, unless the runbook has only one. */
  default void record(List<RunbookStep<?>> steps, Journal journal) {}
}
