package io.clusterrecovery.etcd.internal.restore;

import io.clusterrecovery.Loss;
import io.clusterrecovery.Plan;
import io.clusterrecovery.etcd.KindChanges;
import io.clusterrecovery.etcd.ObjectChange;
import io.clusterrecovery.etcd.ObjectChange.What;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.plan.FactNames;
import io.clusterrecovery.internal.shared.plan.LossEntry;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The loss of a restore, in a few lines, with the most telling first.
 *
 * @param objects the objects that differ
 * @param whole whether there are no more of them
 * @param deletions whether all deletions are among them
 */
record LossSummary(List<ObjectChange> objects, boolean whole, boolean deletions) {
  private static final String NOTHING = "no objects";
  static final String ONLY_NOISE = "only events, leases and heartbeats";

  private static final int MOST_KINDS = 6;
  private static final int MOST_NAMES = 5;

  /** First what controllers would act on. */
  private static final List<String> TELLING =
      List.of(
          "deployments",
          "statefulsets",
          "persistentvolumes",
          "volumeattachments",
          "nodes",
          "pods",
          "persistentvolumeclaims",
          "secrets",
          "configmaps",
          "namespaces");

  /** The kinds that a cluster writes all the time, whether anybody uses it or not. */
  private static final Set<String> NOISE =
      Set.of("events", "leases", "masterleases", "peerserverleases", "ranges");

  /**
   * The API server's key for compactions ({@code storage/etcd3/compact.go}), and the ConfigMap that
   * each namespace gets.
   */
  private static final Pattern NOISY_NAME = Pattern.compile("compact_rev_key|.*/kube-root-ca.crt");

  private static final Comparator<String> KINDS =
      Comparator.comparingInt(LossSummary::rank).thenComparing(Comparator.naturalOrder());

  /** A new or deleted object tells more than a changed one. */
  private static final Comparator<ObjectChange> NAMES =
      Comparator.comparing((ObjectChange object) -> object.what() == What.CHANGED)
          .thenComparing(ObjectChange::kind, KINDS)
          .thenComparing(ObjectChange::name);

  void tell(Plan.Builder plan) {
    List<ObjectChange> telling = objects.stream().filter(object -> !isNoise(object)).toList();
    Map<String, List<ObjectChange>> kinds =
        telling.stream()
            .collect(
                Collectors.groupingBy(
                    ObjectChange::kind, () -> new TreeMap<>(KINDS), Collectors.toList()));
    if (kinds.isEmpty()) {
      RestoreLoss.tellNone(objects.isEmpty() ? NOTHING : ONLY_NOISE, plan);
    }
    lines(kinds).forEach(line -> plan.fact(FactNames.LOSS, line));
    telling.stream()
        .sorted(NAMES)
        .limit(MOST_NAMES)
        .forEach(object -> plan.fact(FactNames.LOSS, object.phrase()));
    notes(objects.size() - telling.size()).forEach(plan::note);
    kinds.forEach((kind, all) ->
        addEntries(
            new KindChanges(
                kind, count(all, What.CREATED), count(all, What.CHANGED), count(all, What.DELETED)),
            whole,
            whole && deletions,
            plan));
    notes(0).forEach(incomplete -> LossEntry.uncounted(incomplete).addTo(plan));
  }

  /** Adds the loss of one kind as data. */
  static void addEntries(
      KindChanges kind, boolean exact, boolean exactDeletions, Plan.Builder plan) {
    Stream.of(
            LossEntry.counted(kind.kind(), Loss.Effect.DISAPPEARS, kind.created(), exact),
            LossEntry.counted(kind.kind(), Loss.Effect.REVERTS, kind.changed(), exact),
            LossEntry.counted(kind.kind(), Loss.Effect.RETURNS, kind.deleted(), exactDeletions))
        .filter(entry -> entry.count() > 0)
        .forEach(entry -> entry.addTo(plan));
  }

  private static long count(List<ObjectChange> all, What what) {
    return all.stream().filter(object -> object.what() == what).count();
  }

  private List<String> lines(Map<String, List<ObjectChange>> kinds) {

    List<String> lines = new ArrayList<>();
    kinds.entrySet().stream()
        .limit(MOST_KINDS)
        .forEach(kind -> lines.add(kind.getKey() + ": " + counts(kind.getValue())));
    long rest = kinds.values().stream().skip(MOST_KINDS).mapToLong(List::size).sum();
    if (rest > 0) {
      lines.add(
          "%s other kinds: %s objects".formatted(kinds.size() - MOST_KINDS, atLeast(whole, rest)));
    }
    return lines;
  }

  private String counts(List<ObjectChange> ofKind) {
    List<String> counts = new ArrayList<>();
    for (What what : What.values()) {
      long count = count(ofKind, what);
      if (count > 0) {
        boolean all = whole && (deletions || what != What.DELETED);
        counts.add(atLeast(all, count) + " " + what.name().toLowerCase(Locale.ROOT));
      }
    }
    return String.join(", ", counts);
  }

  private List<String> notes(int noise) {
    List<String> notes = new ArrayList<>();
    if (!whole) {
      notes.add(
          "The survivor has too many changes to read all of them for a plan. %s lists more."
              .formatted(Setting.NAME_LOSS));
    }
    if (!deletions) {
      notes.add(
          "More objects may have been deleted since the snapshot: etcd forgets deletions after some minutes.");
    }
    if (noise > 0) {
      notes.add(
          "Objects that change all the time, such as leases, are not listed: %s."
              .formatted(atLeast(whole, noise)));
    }
    return notes;
  }

  private static String atLeast(boolean exact, long count) {
    return (exact ? "" : "at least ") + count;
  }

  /** {@return whether a cluster writes such objects all the time} */
  static boolean isNoise(String kind) {
    return NOISE.contains(kind);
  }

  private static boolean isNoise(ObjectChange object) {
    return isNoise(object.kind())
        || NOISY_NAME.matcher(object.name()).matches()
        || (object.kind().equals("nodes") && object.what() == What.CHANGED);
  }

  /** Custom resources have the name of their group, with a dot. */
  private static int rank(String kind) {
    int place = TELLING.indexOf(kind);
    return place >= 0 ? place : TELLING.size() + (kind.contains(".") ? 0 : 1);
  }
}
