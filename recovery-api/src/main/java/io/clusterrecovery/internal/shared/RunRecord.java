package io.clusterrecovery.internal.shared;

import io.clusterrecovery.internal.journal.Journal;
import io.clusterrecovery.internal.journal.JournalEntry;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * What the steps of another run have left in its journal, for a step that undoes them. Each key
 * begins with the name of its step and a slash.
 *
 * @param values the remembered values, in their order
 * @param changes the keys of the changes that were begun
 */
public record RunRecord(Map<String, String> values, List<String> changes) {

  /** {@return the record in a journal file} Needs no lock. */
  public static RunRecord read(Path journal) {
    Map<String, String> values = new LinkedHashMap<>();
    List<String> changes = new ArrayList<>();
    for (JournalEntry entry : Journal.readOnly(journal).entries()) {
      if (entry.kind() == JournalEntry.Kind.VALUE) {
        values.putIfAbsent(entry.key(), entry.detail());
      } else if (entry.kind() == JournalEntry.Kind.INTENT) {
        changes.add(entry.key());
      }
    }
    return new RunRecord(Collections.unmodifiableMap(values), List.copyOf(changes));
  }
}
