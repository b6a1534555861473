package io.clusterrecovery.internal.journal;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The values that a run settles once; with a journal they outlive the process. */
public final class RunMemory {
  private final Map<String, String> values = new HashMap<>();
  private final Map<String, String> continued = new HashMap<>();
  private final @Nullable Journal journal;
  private final Runnable beforeChange;

  public RunMemory(@Nullable Journal journal) {
    this(journal, () -> {});
  }

  /**
   * Reads the values that the journal has.
   *
   * @param beforeChange runs before the intent of each change is recorded
   */
  public RunMemory(@Nullable Journal journal, Runnable beforeChange) {
    this.journal = journal;
    this.beforeChange = beforeChange;
    if (journal != null) {
      journal.entries().stream()
          .filter(e -> e.kind() == JournalEntry.Kind.VALUE)
          .forEach(e -> values.putIfAbsent(e.key(), e.detail()));
    }
  }

  /** Lets a step read and write the values of an earlier one, whose work it continues. */
  public synchronized void share(String step, String earlier) {
    continued.put(step, continued.getOrDefault(earlier, earlier));
  }

  /** {@return the key under which a step's value is stored} */
  public synchronized String keyOf(String step, String key) {
    return continued.getOrDefault(step, step) + "/" + key;
  }

  public synchronized String once(String key, Supplier<String> first) {
    String known = values.get(key);
    if (known != null) {
      return known;
    }
    String value = first.get();
    if (journal != null) {
      journal.append(JournalEntry.Kind.VALUE, key, value);
    }
    values.put(key, value);
    return value;
  }

  /** Gives a run the values that its plan has settled. */
  public synchronized void copyTo(RunMemory run) {
    values.forEach((key, value) -> run.once(key, () -> value));
  }

  /** {@return the values of one step, by the step's own keys} */
  public synchronized Map<String, String> valuesOf(String step) {
    String start = keyOf(step, "");
    Map<String, String> own = new TreeMap<>();
    values.forEach((key, value) -> {
      if (key.startsWith(start)) {
        own.put(key.substring(start.length()), value);
      }
    });
    return own;
  }

  public synchronized Optional<String> get(String key) {
    return Optional.ofNullable(values.get(key));
  }

  public void record(JournalEntry.Kind kind, String key, String detail) {
    if (kind == JournalEntry.Kind.INTENT) {
      beforeChange.run();
    }
    if (journal != null) {
      journal.append(kind, key, detail);
    }
  }
}
