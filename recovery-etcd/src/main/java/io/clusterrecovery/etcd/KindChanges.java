package io.clusterrecovery.etcd;

import io.clusterrecovery.Printable;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The numbers of objects of a kind that differ between two databases.
 *
 * @param kind as in {@link ObjectChange#kind()}
 * @param created how many are only in the second
 * @param changed how many are in both, with other content
 * @param deleted how many are only in the first
 */
public record KindChanges(String kind, long created, long changed, long deleted) {

  /** {@return the words of {@link #toString()}, with control characters as they are} */
  public String phrase() {
    String counts =
        Stream.of(shown(created, "created"), shown(changed, "changed"), shown(deleted, "deleted"))
            .filter(count -> !count.isEmpty())
            .collect(Collectors.joining(", "));
    return kind + ": " + (counts.isEmpty() ? "no difference" : counts);
  }

  @Override
  public String toString() {
    return Printable.line(phrase());
  }

  private static String shown(long count, String what) {
    return count == 0 ? "" : count + " " + what;
  }
}
