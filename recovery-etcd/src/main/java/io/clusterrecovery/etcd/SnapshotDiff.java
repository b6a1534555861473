package io.clusterrecovery.etcd;

import java.util.List;

/**
 * The differences between the objects of two databases: what you would lose if you restored the
 * first while the cluster is at the second.
 *
 * @param from the first database
 * @param to the second
 * @param kinds how many objects of each kind differ, by kind; all of them are counted
 * @param objects the objects that differ, sorted by kind and name; at most {@value #MOST_NAMED}
 */
public record SnapshotDiff(
    Snapshot from, Snapshot to, List<KindChanges> kinds, List<ObjectChange> objects) {

  /** The highest number of objects in the list; it limits the use of memory. */
  public static final int MOST_NAMED = 10_000;

  /** Copies the lists. */
  public SnapshotDiff {
    kinds = List.copyOf(kinds);
    objects = List.copyOf(objects);
  }

  /** {@return whether every key has the same content in both} */
  public boolean isEmpty() {
    return kinds.isEmpty();
  }

  /** {@return how many more objects differ than the list names} */
  public long unnamed() {
    long all = kinds.stream().mapToLong(k -> k.created() + k.changed() + k.deleted()).sum();
    return all - objects.size();
  }

  @Override
  public String toString() {
    StringBuilder text = new StringBuilder();
    text.append(
        "from revision %s to %s".formatted(from.contents().revision(), to.contents().revision()));
    kinds.forEach(kind -> text.append("\n  ").append(kind));
    objects.forEach(object -> text.append("\n    ").append(object));
    if (unnamed() > 0) {
      text.append("\n    and %s more".formatted(unnamed()));
    }
    return text.toString();
  }
}
