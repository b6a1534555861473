package io.clusterrecovery.internal.journal;

import io.clusterrecovery.Change;
import io.clusterrecovery.RunbookPlan;
import io.clusterrecovery.internal.shared.files.Json;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** A completed change as the detail of a journal's line. */
public final class ChangeText {
  private static final String UNKNOWN = "(not recorded)";

  private ChangeText() {}

  public static String of(Change change) {
    return Json.write(change);
  }

  /**
   * Reads the change of a line. Earlier releases wrote only its id and {@link Change#what()}; the
   * accepted plan may have the rest.
   */
  static Change read(JournalEntry entry, String step, Supplier<Optional<RunbookPlan>> accepted) {
    try {
      return Json.read(entry.detail(), Change.class);
    } catch (IllegalArgumentException ofEarlierRelease) {
      String key = entry.key();
      String id =
          key.substring((key.startsWith(step + "/") ? step.length() : key.indexOf('/')) + 1);
      return accepted.get().stream()
          .flatMap(plan -> plan.steps().stream())
          .filter(ahead -> ahead.step().equals(step))
          .flatMap(ahead -> Stream.ofNullable(ahead.plan()))
          .flatMap(plan -> plan.changes().stream())
          .filter(change -> change.id().equals(id))
          .findFirst()
          .orElseGet(() -> Change.of(id, entry.detail(), UNKNOWN, UNKNOWN, UNKNOWN));
    }
  }
}
