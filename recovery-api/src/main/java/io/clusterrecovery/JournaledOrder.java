package io.clusterrecovery;

import io.clusterrecovery.internal.journal.Attempts;
import io.clusterrecovery.internal.journal.Journal;
import io.clusterrecovery.internal.journal.JournalEntry;
import io.clusterrecovery.internal.journal.RunMemory;
import java.util.List;
import java.util.Optional;

/**
 * The order of a recovery that starts early. The journal has the names of the run's steps. A
 * journal without them is that of a run which has submitted nothing early.
 */
record JournaledOrder(StagedSteps steps, List<RunbookStep<?>> ofNewRun) implements RunOrder {
  private static final String KEY = "order";

  /** Earlier releases wrote this word, so only the accepted plan has the names. */
  private static final String UNNAMED = "early";

  @Override
  public List<RunbookStep<?>> of(RunbookPlan plan) {
    return named(plan.names());
  }

  @Override
  public List<RunbookStep<?>> of(Journal journal) {
    Optional<String> stored = new RunMemory(journal).get(KEY);
    if (stored.isEmpty()) {
      return steps.sortPlain();
    }
    return stored.get().equals(UNNAMED)
        ? Attempts.of(journal.entries()).accepted().map(this::of).orElseGet(this::ofNewRun)
        : named(stored.get().lines().toList());
  }

  @Override
  public void record(List<RunbookStep<?>> begun, Journal journal) {
    List<String> names = RunbookStep.names(begun);
    if (!names.equals(RunbookStep.names(steps.sortPlain()))) {
      journal.append(JournalEntry.Kind.VALUE, KEY, String.join("\n", names));
    }
  }

  /** The names do not fit any more if, for example, a resume has corrected the new masters. */
  private List<RunbookStep<?>> named(List<String> names) {
    return steps.sortLike(names).orElseGet(this::ofNewRun);
  }
}
