package io.clusterrecovery.internal.journal;

import io.clusterrecovery.Decision;
import io.clusterrecovery.internal.stored.DecisionText;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The decisions of a run; with a journal they outlive the process.
 *
 * <p>They are values in the journal, and not lines of a new kind: a run does not depend on them, so
 * an earlier version can resume it.
 */
public final class DecisionLog {
  /** No step has such a key, since the keys of steps contain a slash. */
  private static final String KEY = "decision";

  /** A person makes these again each time; the others are only seen again. */
  private static final Set<Decision.Kind> REPEATED =
      Set.of(Decision.Kind.RESUMED, Decision.Kind.CONFIRMED);

  private final List<Decision> decisions = new ArrayList<>();
  private final @Nullable Journal journal;
  private final String by;

  /** Reads what the journal has, and adds decisions of that person. */
  public DecisionLog(@Nullable Journal journal, String by) {
    this.journal = journal;
    this.by = by;
    if (journal != null) {
      journal.entries().stream()
          .filter(DecisionLog::isDecision)
          .forEach(e -> decisions.add(DecisionText.read(e.at(), e.detail())));
    }
  }

  public static boolean isDecision(JournalEntry entry) {
    return entry.kind() == JournalEntry.Kind.VALUE && entry.key().equals(KEY);
  }

  public String by() {
    return by;
  }

  public synchronized List<Decision> decisions() {
    return List.copyOf(decisions);
  }

  /** {@return the decision, unless it was recorded before} */
  public synchronized Optional<Decision> add(Instant at, Decision.Kind kind, String what) {
    Decision decision = new Decision(at, kind, what, by);
    if (!REPEATED.contains(kind) && isKnown(decision)) {
      return Optional.empty();
    }
    if (journal != null) {
      journal.append(JournalEntry.Kind.VALUE, KEY, DecisionText.of(decision));
    }
    decisions.add(decision);
    return Optional.of(decision);
  }

  private boolean isKnown(Decision decision) {
    String text = DecisionText.of(decision);
    return decisions.stream().map(DecisionText::of).anyMatch(text::equals);
  }
}
