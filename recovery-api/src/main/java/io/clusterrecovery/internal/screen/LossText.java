package io.clusterrecovery.internal.screen;

import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.plan.LossEntry;
import io.clusterrecovery.internal.stored.StoredFacts;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Words the loss of a restore, by its effect: an object that was created since will disappear. */
final class LossText {
  private static final int MOST_COUNTS = 8;
  private static final int MOST_NAMES = 3;

  private LossText() {}

  /**
   * {@return first how much, a line for each kind, then a few names}
   *
   * @param losses facts such as "pods: 2 created, 1 deleted" and "created pods shop/web-1"
   */
  static List<String> lines(List<String> losses) {
    List<String> counts = counts(losses);
    List<String> names =
        losses.stream().flatMap(loss -> StoredFacts.lostObject(loss).stream()).toList();
    List<String> shown = new ArrayList<>();
    counts.stream()
        .limit(MOST_COUNTS)
        .forEach(count -> shown.add(StoredFacts.withEffects(count, LossEntry::words)));
    if (counts.size() > MOST_COUNTS) {
      shown.add("%s more kinds".formatted(counts.size() - MOST_COUNTS));
    }
    if (!names.isEmpty()) {
      String few = names.stream().limit(MOST_NAMES).collect(Collectors.joining(", "));
      shown.add(counts.isEmpty() ? few : "such as " + few);
    }
    int more = names.size() - MOST_NAMES;
    if (more > 0 && counts.isEmpty()) {
      shown.add("%s more, see %s".formatted(more, Setting.DETAILS));
    }
    return shown;
  }

  /** {@return the same without the names, unless there is nothing else} */
  static List<String> amounts(List<String> losses) {
    // The stored name for keys that are no Kubernetes objects could be taken for private keys.
    return lines(counts(losses).isEmpty() ? losses : counts(losses)).stream()
        .map(line -> StoredFacts.withKeysAs("plain etcd keys", line))
        .toList();
  }

  private static List<String> counts(List<String> losses) {
    return losses.stream().filter(loss -> StoredFacts.lostObject(loss).isEmpty()).toList();
  }
}
