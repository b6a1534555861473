package io.clusterrecovery.internal.shared.plan;

import io.clusterrecovery.Plan;
import io.clusterrecovery.internal.shared.plan.PlanEntry.GivesUp;
import io.clusterrecovery.internal.shared.text.SideBySide;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The position, on each member, of the data that a step gives up. An acceptance covers the loss up
 * to there, and no later write.
 *
 * @param members by their names
 */
public record OldData(Map<String, Position> members) {
  /**
   * How far one member's data has come.
   *
   * @param number a revision, or how often the member has returned; 0 for the other kinds
   */
  public record Position(Kind kind, long number) {
    private long revision() {
      return kind == Kind.REVISION ? number : 0;
    }

    private long revisionInItsHistory() {
      return kind == Kind.FORCED ? number : revision();
    }
  }

  /** See the constants and methods of these names. */
  public enum Kind {
    REVISION,
    UNREAD,
    DAMAGED,
    APART,
    RETURNED,
    FORCED
  }

  /** The data is there, and could not be read. */
  public static final Position UNREAD = new Position(Kind.UNREAD, 0);

  /** The data has no revision, because its database is damaged. */
  public static final Position DAMAGED = new Position(Kind.DAMAGED, 0);

  /** The data is a cluster of its own, which the plan gives up with all writes until its stop. */
  public static final Position APART = new Position(Kind.APART, 0);

  /** The key of a revision that holds for all members. */
  private static final String ANY = "";

  public static final OldData NONE = new OldData(Map.of());

  public OldData {
    members = Collections.unmodifiableMap(new TreeMap<>(members));
  }

  /** {@return old data of which only the highest revision is known} */
  public static OldData upTo(long revision) {
    return new OldData(Map.of(ANY, at(revision)));
  }

  public static Position at(long revision) {
    return new Position(Kind.REVISION, revision);
  }

  /**
   * {@return the state of a member that was seen so many times in a running majority after the
   * gate} It may be out of sight now.
   */
  public static Position returned(long times) {
    return new Position(Kind.RETURNED, times);
  }

  /**
   * {@return the state of data that has gone on without the survivor} Its revision says nothing of
   * which writes it has, so no other member's covers it.
   */
  public static Position forced(long revision) {
    return new Position(Kind.FORCED, revision);
  }

  /** {@return whether this has a revision of that member, which later ones can be compared with} */
  public boolean hasRevisionOf(String member) {
    return members.getOrDefault(member, UNREAD).revision() > 0;
  }

  /** {@return false if this member was not found with data, so that it has come back since} */
  public boolean knows(String member) {
    return members.containsKey(member) || members.containsKey(ANY);
  }

  public static OldData in(Plan plan) {
    return new OldData(
        Plans.byKey(List.of(plan), GivesUp.class, GivesUp::member, GivesUp::position));
  }

  public void addTo(Plan.Builder plan) {
    members.forEach((name, position) -> plan.add(new GivesUp(name, position)));
  }

  public boolean isEmpty() {
    return members.isEmpty();
  }

  /** {@return the highest revision; 0 if none is known} */
  public long highest() {
    return members.values().stream().mapToLong(Position::revision).max().orElse(0);
  }

  /** {@return the members that may have a write which none of those earlier states covers} */
  public OldData beyond(List<OldData> earlier) {
    Map<String, Position> later = new HashMap<>(members);
    later
        .entrySet()
        .removeIf(
            one -> earlier.stream().anyMatch(was -> was.covers(one.getKey(), one.getValue())));
    return new OldData(later);
  }

  /** A member whose revision was not known has lost nothing more while it is not ahead of all. */
  private boolean covers(String member, Position now) {
    Position was = members.getOrDefault(member, UNREAD);
    if (now.kind() == Kind.APART || now.kind() == Kind.RETURNED) {
      return was.equals(now);
    }
    if (now.kind() == Kind.FORCED || was.kind() == Kind.FORCED) {
      long found = now.revisionInItsHistory();
      return found > 0 && found <= was.revisionInItsHistory();
    }
    return switch (now.kind()) {
      case UNREAD ->
          knows(member)
              && members.getOrDefault(member, members.getOrDefault(ANY, UNREAD)).revision() == 0;
      case DAMAGED -> was.revision() == 0;
      default -> now.revision() <= (was.revision() > 0 ? was.revision() : highest());
    };
  }

  /** {@return such as "a, b: now at revision 17; c: cannot be read now"} */
  public String words() {
    return SideBySide.of(
            members,
            position ->
                switch (position.kind()) {
                  case UNREAD, DAMAGED -> "cannot be read now";
                  case APART -> "has become a cluster of its own";
                  case RETURNED -> "ran again as a majority";
                  case FORCED -> "has gone on without the survivor";
                  case REVISION -> "now at revision " + position.number();
                })
        .toString();
  }
}
