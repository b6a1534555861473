package io.clusterrecovery.etcd.internal.growth;

import io.clusterrecovery.Change;
import java.util.List;
import java.util.regex.Pattern;

/** Reads from the ids of changes what they did to the members. Journals keep these ids stable. */
public final class MembershipChanges {
  private static final Pattern JOINS =
      Pattern.compile("grow/(add-learner|add-voter|start|promote)/.*");
  private static final Pattern REMOVES = Pattern.compile("(grow/)?remove/.*");

  private MembershipChanges() {}

  public static List<String> joined(List<Change> changes) {
    return members(changes, JOINS);
  }

  public static List<String> removed(List<Change> changes) {
    return members(changes, REMOVES);
  }

  private static List<String> members(List<Change> changes, Pattern id) {
    return changes.stream()
        .filter(change -> id.matcher(change.id()).matches())
        .map(Change::on)
        .distinct()
        .toList();
  }
}
