package io.clusterrecovery.internal.journal;

import static java.util.Objects.requireNonNull;

import java.time.Instant;

/**
 * One line of a journal. Lines of every release are read, so a kind is never renamed, and a line
 * that a run must know to continue is of a new kind: releases before it then refuse the journal.
 *
 * @param at when it was written
 * @param kind what it tells
 * @param key what it is about: a step, or a step and a change
 * @param detail more of it
 */
public record JournalEntry(Instant at, Kind kind, String key, String detail) {

  /** A line without one of these is none that this version knows. */
  public JournalEntry {
    requireNonNull(at, "at");
    requireNonNull(kind, "kind");
    requireNonNull(key, "key");
  }

  public enum Kind {
    /** A run began; the key is the runbook's name, the detail the run's id. */
    RUN,
    /** Another run began in the same journal, as {@link #RUN}; no earlier line belongs to it. */
    NEXT_RUN,
    /** A run was taken up again. */
    RESUMED,
    /** A step began. */
    STEP,
    /** A change is about to be made. */
    INTENT,
    /** The change was made; the detail is a {@link ChangeText}. */
    DONE,
    /** The change failed, and may have had an effect. */
    FAILED,
    /** A step ended; the detail is its outcome. */
    STEP_END,
    /** The run ended; the detail is its outcome. */
    RUN_END,
    /** Another run rolls this one back; the detail is that run's id. */
    ROLLBACK,
    /** A value that the run settled once, or a decision, which a run can continue without. */
    VALUE
  }
}
