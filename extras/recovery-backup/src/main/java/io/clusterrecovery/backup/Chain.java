package io.clusterrecovery.backup;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.backup.internal.archive.SegmentName;
import io.clusterrecovery.backup.internal.archive.SignatureFile;
import io.clusterrecovery.internal.shared.text.Ages;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The segments on one backup: pure functions of their names, and of what was found wrong with them.
 * Two followers make branches. Those have the same changes, so the longest sound one counts.
 *
 * @param base what the backup's signature file says
 * @param lengths of each segment's file
 * @param faults why a segment cannot be used, as the rest of a sentence on it
 */
record Chain(SignatureFile base, Map<SegmentName, Long> lengths, Map<SegmentName, String> faults) {
  private static final Comparator<SegmentName> ORDER =
      Comparator.comparingLong(SegmentName::revision)
          .thenComparing(SegmentName::time)
          .thenComparing(SegmentName::id);

  /**
   * {@return the chain among a store's segments} One with a date in the future would hide others.
   */
  static Chain of(SignatureFile base, Map<SegmentName, Long> lengths, Instant now) {
    return new Chain(
        base,
        lengths,
        lengths.keySet().stream()
            .filter(name -> Catalog.isFuture(name.time(), now))
            .collect(Collectors.toMap(name -> name, _ -> "is dated in the future")));
  }

  Chain with(SegmentName faulty, String why) {
    Map<SegmentName, String> more = new HashMap<>(faults);
    more.put(faulty, why);
    return new Chain(base, lengths, more);
  }

  boolean isEmpty() {
    return lengths.isEmpty();
  }

  /** {@return the segments up to the last point that is not after the limit, the newest first} */
  List<SegmentName> pathTo(Instant limit) {
    return path(name -> name.whole() && !name.time().isAfter(limit));
  }

  /** {@return the segments up to the last one, also if that is no point, the newest first} */
  List<SegmentName> pathToEnd() {
    return path(_ -> true);
  }

  private List<SegmentName> path(Predicate<SegmentName> mayEnd) {
    Map<String, SegmentName> reached = reached();
    List<SegmentName> path = new ArrayList<>();
    SegmentName next = reached.values().stream().filter(mayEnd).max(ORDER).orElse(null);
    for (; next != null; next = reached.get(next.previous())) {
      path.add(next);
    }
    return path;
  }

  /** {@return the sound segments to which sound ones lead from the backup, by their ids} */
  private Map<String, SegmentName> reached() {
    Map<String, List<SegmentName>> after =
        lengths.keySet().stream()
            .filter(name -> !faults.containsKey(name))
            .sorted(ORDER)
            .collect(Collectors.groupingBy(SegmentName::previous));
    String root = SegmentName.idOf(base.sha256());
    Map<String, SegmentName> reached = new HashMap<>();
    Deque<String> open = new ArrayDeque<>(List.of(root));
    while (!open.isEmpty()) {
      for (SegmentName next : after.getOrDefault(open.pop(), List.of())) {
        if (!next.id().equals(root) && reached.putIfAbsent(next.id(), next) == null) {
          open.push(next.id());
        }
      }
    }
    return reached;
  }

  /** {@return the last point that is not after the limit; else the backup itself} */
  RestorePoint pointAt(Instant limit) {
    Optional<SegmentName> last = pathTo(limit).stream().findFirst();
    Instant time = last.map(SegmentName::time).orElse(base.time());
    long revision = last.map(SegmentName::revision).orElse(base.revision());
    return new RestorePoint(
        base.name().toString(), time, revision, gapAfter(time, revision, limit));
  }

  /** A gap does not matter if sound segments lead beyond the limit. */
  private Optional<Refusal> gapAfter(Instant time, long revision, Instant limit) {
    Collection<SegmentName> sound = new HashSet<>(reached().values());
    List<SegmentName> lost =
        lengths.keySet().stream()
            .filter(name -> !sound.contains(name))
            .filter(name -> name.revision() > revision || name.time().isAfter(time))
            .sorted(ORDER)
            .toList();
    if (lost.isEmpty()
        || !time.isBefore(limit)
        || sound.stream().anyMatch(name -> name.whole() && name.time().isAfter(limit))) {
      return Optional.empty();
    }
    SegmentName first =
        lost.stream().filter(faults::containsKey).findFirst().orElse(lost.getFirst());
    Instant end = Collections.min(List.of(limit, lost.getLast().time()));
    return Optional.of(
        new Refusal(
            Code.BACKUP_DAMAGED,
            "The saved changes end at %s, revision %s, because the segment %s. That costs the changes of %s, up to %s."
                .formatted(
                    time,
                    revision,
                    faults.containsKey(first)
                        ? first + " " + faults.get(first)
                        : "before " + first + " is missing",
                    Ages.finely(Duration.between(time, end).abs()),
                    end),
            "If you have a sound copy of that segment, put it into the store. If the cluster works, take a new backup."));
  }
}
