package io.clusterrecovery.internal.journal;

import io.clusterrecovery.Clock;
import io.clusterrecovery.Code;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RunId;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Writes into the journal of a run that another run rolls it back, so that nobody resumes it. */
public final class RollbackMark {
  private final RunId by;
  private final Clock clock;
  private @Nullable Path undone;

  /**
   * A mark that is not written yet.
   *
   * @param undone the journal of the run that is rolled back, or null if there is none
   */
  public RollbackMark(@Nullable Path undone, RunId by, Clock clock) {
    this.undone = undone;
    this.by = by;
    this.clock = clock;
  }

  /**
   * Writes the mark, once.
   *
   * @throws RefusedException if that run still works, or the line cannot be written
   */
  public synchronized void write() {
    if (undone != null && Files.exists(undone)) {
      try (Journal journal = open(undone)) {
        if (journal != null && !journal.entries().isEmpty()) {
          journal.append(JournalEntry.Kind.ROLLBACK, "rolled back by run", by.value());
        }
      }
    }
    undone = null;
  }

  /** Nobody can resume a damaged journal, and it must not prevent the rollback. */
  private @Nullable Journal open(Path file) {
    try {
      return Journal.open(file, clock);
    } catch (RefusedException e) {
      if (e.code() == Code.JOURNAL_UNUSABLE) {
        return null;
      }
      throw e;
    }
  }
}
