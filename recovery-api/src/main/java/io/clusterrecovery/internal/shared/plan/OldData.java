package io.clusterrecovery.internal.shared.plan;

import io.clusterrecovery.Plan;
import io.clusterrecovery.internal.shared.text.SideBySide;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The position, on each member, of the data that a step gives up. An acceptance covers the loss up
 * to there, and no later write.
 *
 * @param members by their names: a revision, {@link #UNREAD}, {@link #DAMAGED}, {@link #APART},
 *     {@link #returned} or {@link #forced}
 */
public record OldData(Map<String, String> members) {
  /** The data is there, and could not be read. */
  public static final String UNREAD = "unread";

  /** The data has no revision, because its database is damaged. */
  public static final String DAMAGED = "damaged";

  /** The data is a cluster of its own, which the plan gives up with all writes until its stop. */
  public static final String APART = "apart";

  private static final String RETURNED = "returned-";
  private static final String FORCED = "forced-";

  /** The key of a revision that holds for all members. */
  private static final String ANY = "";

  public static final OldData NONE = new OldData(Map.of());

  public OldData {
    members = Collections.unmodifiableMap(new TreeMap<>(members));
  }

  /** {@return old data of which only the highest revision is known} */
  public static OldData upTo(long revision) {
    return new OldData(Map.of(ANY, "" + revision));
  }

  /**
   * {@return the state of a member that was seen so many times in a running majority after the
   * gate} It may be out of sight now.
   */
  public static String returned(int times) {
    return RETURNED + times;
  }

  /**
   * {@return the state of data that has gone on without the survivor} Its revision says nothing of
   * which writes it has, so no other member's covers it.
   */
  public static String forced(long revision) {
    return FORCED + revision;
  }

  /** {@return whether this has a revision of that member, which later ones can be compared with} */
  public boolean hasRevisionOf(String member) {
    return revision(members.getOrDefault(member, UNREAD)) > 0;
  }

  /** {@return false if this member was not found with data, so that it has come back since} */
  public boolean knows(String member) {
    return members.containsKey(member) || members.containsKey(ANY);
  }

  public static OldData in(Plan plan, PlanNotes kind) {
    return new OldData(kind.byKey(List.of(plan)));
  }

  public void addTo(Plan.Builder plan, PlanNotes kind) {
    members.forEach((name, state) -> plan.note(kind.of(name, state)));
  }

  public static OldData parse(String text) {
    return new OldData(
        text.lines()
            .map(line -> line.split("\t", 2))
            .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1])));
  }

  /** {@return the text for a journal} */
  public String text() {
    return members.entrySet().stream()
        .map(one -> one.getKey() + "\t" + one.getValue())
        .collect(Collectors.joining("\n"));
  }

  public boolean isEmpty() {
    return members.isEmpty();
  }

  /** {@return the highest revision; 0 if none is known} */
  public long highest() {
    return members.values().stream().mapToLong(OldData::revision).max().orElse(0);
  }

  /** {@return the members that may have a write which none of those earlier states covers} */
  public OldData beyond(List<OldData> earlier) {
    Map<String, String> later = new HashMap<>(members);
    later
        .entrySet()
        .removeIf(
            one -> earlier.stream().anyMatch(was -> was.covers(one.getKey(), one.getValue())));
    return new OldData(later);
  }

  /** A member whose revision was not known has lost nothing more while it is not ahead of all. */
  private boolean covers(String member, String now) {
    String was = members.getOrDefault(member, UNREAD);
    if (now.equals(APART) || now.startsWith(RETURNED)) {
      return was.equals(now);
    }
    if (now.startsWith(FORCED) || was.startsWith(FORCED)) {
      long accepted = revision(was.replace(FORCED, ""));
      long found = revision(now.replace(FORCED, ""));
      return found > 0 && found <= accepted;
    }
    return switch (now) {
      case UNREAD ->
          knows(member)
              && revision(members.getOrDefault(member, members.getOrDefault(ANY, UNREAD))) == 0;
      case DAMAGED -> revision(was) == 0;
      default -> revision(now) <= (revision(was) > 0 ? revision(was) : highest());
    };
  }

  private static long revision(String state) {
    return state.matches("\\d+") ? Long.parseLong(state) : 0;
  }

  /** {@return such as "a, b: now at revision 17; c: cannot be read now"} */
  public String words() {
    return SideBySide.of(
            members,
            state ->
                switch (state) {
                  case UNREAD, DAMAGED -> "cannot be read now";
                  case APART -> "has become a cluster of its own";
                  default ->
                      state.startsWith(RETURNED)
                          ? "ran again as a majority"
                          : state.startsWith(FORCED)
                              ? "has gone on without the survivor"
                              : "now at revision " + state;
                })
        .toString();
  }
}
