package io.clusterrecovery.internal.journal;

import io.clusterrecovery.Code;
import io.clusterrecovery.RunHistory;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.failure.Refusals;
import io.clusterrecovery.internal.shared.host.LockEntry;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The abandonments and takeovers that a run has found on its hosts. Each ends the acceptance of the
 * run's plan; a plan that is accepted afterwards covers it. Thread-safe.
 */
public final class Revocations {

  /** The start of the journal's keys, which end in the token of the other run's lock. */
  private static final String KEY = "revoked-by/";

  private final @Nullable Journal journal;
  private final boolean possible;
  private final Set<String> known = new HashSet<>();
  private final Map<String, String> open = new TreeMap<>();

  public Revocations(@Nullable Journal journal) {
    this.journal = journal;
    List<JournalEntry> entries = journal == null ? List.of() : journal.entries();
    this.possible =
        entries.stream().anyMatch(entry -> entry.kind() == JournalEntry.Kind.RESUMED)
            && Attempts.of(entries).state() != RunHistory.State.FINISHED;
    entries.stream().filter(entry -> entry.kind() == JournalEntry.Kind.VALUE).forEach(this::read);
  }

  private void read(JournalEntry entry) {
    if (entry.key().equals(Attempts.ACCEPTED)) {
      open.clear();
    } else if (entry.key().startsWith(KEY) && known.add(entry.key())) {
      open.put(entry.key(), entry.detail());
    }
  }

  /**
   * {@return whether hosts can have a record that matters} Only an unfinished, resumed run asks
   * them.
   */
  public boolean arePossible() {
    return possible;
  }

  /** Adds the content of a host's {@link LockEntry#abandonmentFile}. A damaged file counts too. */
  public void add(String content) {
    Optional<LockEntry> taker = LockEntry.parse(content);
    add(
        KEY + taker.map(LockEntry::token).orElse("unknown"),
        taker.map(Revocations::describe).orElse("was abandoned"));
  }

  private synchronized void add(String key, String words) {
    if (known.add(key)) {
      open.put(key, words);
      if (journal != null) {
        journal.append(JournalEntry.Kind.VALUE, key, words);
      }
    }
  }

  private static String describe(LockEntry taker) {
    return "was %s by %s in run %s"
        .formatted(
            taker.tookOverFrom() == null ? "abandoned" : "taken over", taker.owner(), taker.run());
  }

  /** Records the open ones in another journal of the same run. */
  public synchronized void copyTo(Journal other) {
    open.forEach(new Revocations(other)::add);
  }

  /** {@return the words after "The run" for those that no accepted plan covers} */
  public synchronized Optional<String> open() {
    return open.values().stream().distinct().reduce((one, next) -> one + ", and " + next);
  }

  /** Refuses if the run needs a newly accepted plan. */
  public void requireNone() {
    Optional<String> words = open();
    if (words.isPresent()) {
      throw Refusals.refused(
          Code.PLAN_DRIFTED,
          "This run %s, so its plan is no longer accepted.".formatted(words.get()),
          "Find out what has been done since. Then read the plan for the rest of the run, and accept it if you still want it: %s."
              .formatted(Setting.ACCEPT_REST));
    }
  }
}
