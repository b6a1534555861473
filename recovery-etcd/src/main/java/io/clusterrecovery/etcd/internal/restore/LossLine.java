package io.clusterrecovery.etcd.internal.restore;

import io.clusterrecovery.Fact;
import io.clusterrecovery.Plan;
import io.clusterrecovery.etcd.internal.MemberName;
import io.clusterrecovery.internal.shared.plan.PlanEntry;
import io.clusterrecovery.internal.shared.plan.PlanEntry.GrowingLoss;
import io.clusterrecovery.internal.shared.plan.PlanEntry.NoLoss;
import io.clusterrecovery.internal.shared.plan.Plans;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Completes a plan's statement of the loss. {@link RestoreLoss} compares a snapshot with the
 * survivor alone; this adds the other sources and the other members.
 */
final class LossLine {

  private final String survivor;
  private final RestoreSource source;
  private final boolean wholeLog;
  private final Set<String> ahead = new TreeSet<>();
  private final Map<String, String> unknown = new TreeMap<>();
  private boolean lostMembers;

  /**
   * Begins without any loss.
   *
   * @param wholeLog whether own data keeps the writes above the stored commit index
   */
  LossLine(String survivor, RestoreSource source, boolean wholeLog) {
    this.wholeLog = wholeLog;
    this.survivor = survivor;
    this.source = source;
  }

  /** Adds a member with writes that the source lacks. */
  void addAhead(String member) {
    ahead.add(member);
  }

  /** Adds a member whose data was not compared. */
  void addUnknown(String member, String why) {
    unknown.put(member, why);
  }

  /** Adds a member whose data may be of another history. */
  void addPerhapsForced(String member) {
    if (!ahead.contains(member)) {
      addUnknown(member, "it may have later writes, if somebody has forced a new cluster");
    }
  }

  void addUnreadLog(String member) {
    if (!ahead.contains(member)) {
      unknown.putIfAbsent(member, "its log could not be read, and may have further writes");
    }
  }

  void addLostMembers() {
    lostMembers = true;
  }

  /** {@return the comparison with the survivor, and the rest of the loss} */
  Plan addTo(Plan compared) {
    List<String> parts = new ArrayList<>();
    if (!ahead.isEmpty()) {
      parts.add(
          (source instanceof RestoreSource.FromSnapshot
                  ? "the writes that %s %s and the snapshot lacks"
                  : "the writes that only %s %s")
              .formatted(
                  MemberName.inWords(List.copyOf(ahead)), ahead.size() == 1 ? "has" : "have"));
    }
    unknown.forEach((member, why) -> parts.add("unknown on %s: %s".formatted(member, why)));
    List<Fact> facts =
        compared.facts().stream()
            .filter(
                fact -> parts.isEmpty() || !compared.entries().contains(new NoLoss(fact.value())))
            .toList();
    List<PlanEntry> entries = new ArrayList<>();
    if (source instanceof RestoreSource.Survivor && !wholeLog) {
      parts.add(
          "unknown: the last writes in the log of %s, above the commit index that etcd has stored"
              .formatted(survivor));
    }
    if (lostMembers && !(source instanceof RestoreSource.FromSnapshot)) {
      parts.add("unknown: any writes that only the lost members had");
    } else if (source instanceof RestoreSource.Survivor && parts.isEmpty()) {
      entries.addAll(RestoreLoss.remark("nothing: no member has a later log than " + survivor));
    }

    parts.stream().map(GrowingLoss::new).forEach(entries::add);
    return Plans.adding(Plans.withFacts(compared, facts), entries);
  }
}
