package io.clusterrecovery.etcd.internal.sources;

import io.clusterrecovery.etcd.ClusterIdentity;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.etcd.SnapshotContents;
import io.clusterrecovery.etcd.SurvivorAdvice;
import io.clusterrecovery.etcd.SurvivorOption;
import io.clusterrecovery.etcd.internal.history.Histories;
import io.clusterrecovery.etcd.internal.history.MemberHistory;
import io.clusterrecovery.etcd.internal.history.Side;
import io.clusterrecovery.etcd.internal.sources.SurvivorState.Known;
import io.clusterrecovery.etcd.internal.sources.SurvivorState.Source;
import io.clusterrecovery.etcd.internal.sources.SurvivorState.Unknown;
import io.clusterrecovery.etcd.internal.status.ProcessState;
import io.clusterrecovery.internal.shared.files.PrivateFolder;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Which survivor to go on with: a pure function of how far each has come. */
public final class SurvivorRules {

  private final List<Candidate> candidates;
  private final List<MemberHistory> histories;
  private final List<DataSource> ranked;
  private final List<Known> known;
  private final List<Unknown> unknown;
  private final Optional<Snapshot> compared;
  private final Optional<Snapshot> unusedSnapshot;
  private final List<Candidate> leftOut;

  private SurvivorRules(List<Candidate> candidates, Optional<Snapshot> snapshot) {
    this.candidates = candidates;
    this.histories =
        Histories.sources(candidates.stream().flatMap(one -> one.history().stream()).toList());
    this.leftOut =
        candidates.stream()
            .filter(one -> !one.history().map(histories::contains).orElse(true))
            .toList();
    List<SurvivorState> states =
        candidates.stream().filter(one -> !leftOut.contains(one)).map(Candidate::state).toList();
    this.unknown = only(Unknown.class, states).toList();
    this.compared =
        snapshot
            .filter(file -> !DataSource.of(file).isBlank())
            .filter(file -> histories.stream().anyMatch(one -> Histories.shares(one, file)));
    this.unusedSnapshot = snapshot.filter(any -> compared.isEmpty());
    this.ranked =
        DataSource.rank(
            Stream.concat(
                    only(Known.class, states).map(this::source),
                    compared.map(DataSource::of).stream())
                .toList());
    this.known =
        only(Known.class, states)
            .sorted(
                Comparator.comparing(this::isRemoved)
                    .thenComparingInt(one -> ranked.indexOf(source(one))))
            .toList();
  }

  public static SurvivorAdvice advice(List<Candidate> candidates, Optional<Snapshot> snapshot) {
    return new SurvivorRules(candidates, snapshot).advice();
  }

  private static <T> Stream<T> only(Class<T> type, List<SurvivorState> states) {
    return states.stream().filter(type::isInstance).map(type::cast);
  }

  private Optional<String> damage(Known member) {
    return candidateOf(member).damage();
  }

  private DataSource source(Known member) {
    return new DataSource(
        damage(member).isPresent() ? DataSource.Kind.DATABASE_COPY : DataSource.Kind.OWN_DATA,
        member.name(),
        member.commitIndex(),
        member.revision(),
        candidateOf(member).last().filter(any -> !isRemoved(member) && !hasQuorum()));
  }

  private Candidate candidateOf(Known member) {
    return candidates.stream().filter(one -> one.state().equals(member)).findFirst().orElseThrow();
  }

  /** A member that serves has every write, and its log is not read. */
  private boolean hasQuorum() {
    return histories.stream().anyMatch(one -> one.state() == ProcessState.SERVES);
  }

  /**
   * A host that returns after a restore has the cluster's id, and a longer log than its members.
   */
  private boolean isRemoved(Known member) {
    return candidateOf(member)
        .history()
        .flatMap(MemberHistory::entry)
        .filter(entry -> histories.stream().anyMatch(other -> other.hasRemoved(entry.id())))
        .isPresent();
  }

  /** Raft indexes of two clusters say nothing of each other. */
  private SurvivorAdvice advice() {
    List<String> reasons = new ArrayList<>(mixedClusters());
    boolean comparable = reasons.isEmpty();
    Optional<Known> best = comparable ? voters().findFirst() : Optional.empty();
    if (comparable && best.isEmpty()) {
      reasons.add(
          known.isEmpty()
                  && unknown.isEmpty()
                  && leftOut.stream().allMatch(one -> one.history().orElseThrow().isBlank())
              ? "These hosts have lost their data, if they had any. Look for another master, or else for a snapshot."
              : "The SDK could not read the data of any %s.".formatted(rivals()));
    }
    best.ifPresent(b -> reasons.addAll(reasonsFor(b)));
    known.stream()
        .filter(this::isArbiter)
        .forEach(k ->
            reasons.add(
                "%s is an arbiter. It runs no API server, so a restore needs a master."
                    .formatted(k.name())));
    unknown.forEach(u ->
        reasons.add(
            "The data of %s is unknown and may be newer: %s.".formatted(u.name(), u.why())));
    for (Candidate one : leftOut) {
      reasons.add(
          "The data of %s was not compared, because %s."
              .formatted(
                  one.state().name(),
                  one.history().orElseThrow().isBlank()
                      ? "it has never had a write"
                      : "it is of another cluster, which a run has fenced"));
    }
    unusedSnapshot.ifPresent(file ->
        reasons.add(
            "The snapshot was not compared, because %s."
                .formatted(
                    DataSource.of(file).isBlank()
                        ? "it has never had a write"
                        : "nothing shows that it is from the same cluster")));
    return new SurvivorAdvice(best.map(Known::name), comparable ? options() : List.of(), reasons);
  }

  private Stream<Known> voters() {
    return known.stream().filter(k -> k.role() == EtcdMember.Role.VOTER && !isArbiter(k));
  }

  private boolean isArbiter(Known member) {
    return candidates.stream().anyMatch(one -> one.arbiter() && one.state().equals(member));
  }

  /** {@return the word for those that can be recommended} An arbiter votes too. */
  private String rivals() {
    return known.stream().anyMatch(this::isArbiter) ? "master" : "voter";
  }

  private List<String> mixedClusters() {
    List<Side> sides = Histories.allSides(histories);
    if (sides.size() < 2) {
      return List.of();
    }
    List<String> mixed = new ArrayList<>();
    if (known.stream().map(Known::clusterId).filter(id -> !id.isEmpty()).distinct().count() > 1) {
      mixed.add(
          "The candidates belong to different etcd clusters: " + each(Known::clusterId) + ".");
    }
    if (identities().size() > 1) {
      mixed.add(
          "The candidates belong to different Kubernetes clusters: the uid of kube-system is "
              + each(k -> k.identity().map(ClusterIdentity::uid).orElse("unknown"))
              + ".");
    }
    return mixed.isEmpty()
        ? List.of(
            "The candidates' member lists show different clusters: "
                + sides.stream()
                    .map(side -> "one on " + side.words())
                    .collect(Collectors.joining("; "))
                + ".")
        : mixed;
  }

  private String each(Function<Known, String> value) {
    return String.join(", ", known.stream().map(k -> value.apply(k) + " on " + k.name()).toList());
  }

  private List<String> identities() {
    return known.stream()
        .flatMap(k -> k.identity().stream())
        .map(ClusterIdentity::uid)
        .distinct()
        .toList();
  }

  private List<String> reasonsFor(Known best) {
    List<String> reasons = new ArrayList<>();
    compared
        .map(DataSource::of)
        .filter(file -> file.isAheadOf(source(best)))
        .ifPresent(file ->
            reasons.add(
                "The snapshot is newer than the data of each %s. Restore the snapshot on %s."
                    .formatted(rivals(), best.name())));
    reasons.add(whyBest(best));
    known.stream()
        .filter(this::isRemoved)
        .forEach(k -> reasons.add(k.name() + " has the data of a member that was removed."));
    known.forEach(k ->
        damage(k)
            .ifPresent(why ->
                reasons.add(
                    "Of %s, only a copy of the database can be restored: %s."
                        .formatted(k.name(), why))));
    voters()
        .filter(k -> !k.equals(best) && !isRemoved(k) && !hasLaterLog(best, k))
        .filter(k -> k.commitIndex() == best.commitIndex())
        .forEach(k -> reasons.add(k.name() + " has the same commit index."));
    known.stream()
        .filter(k -> k.role() == EtcdMember.Role.LEARNER)
        .filter(k -> k.commitIndex() > best.commitIndex())
        .forEach(k -> reasons.add(k.name() + " has a higher commit index, but it is a learner."));
    known.stream()
        .filter(k -> k.source() == Source.OWN_DATA && damage(k).isEmpty())
        .forEach(k ->
            reasons.add(
                "The SDK read the files of %s. If its etcd is stopped, its log can have more writes than its database."
                    .formatted(k.name())));
    return reasons;
  }

  private String whyBest(Known best) {
    if (damage(best).isPresent()) {
      return "%s has the newest database of all %ss.".formatted(best.name(), rivals());
    }
    String among = voters().anyMatch(k -> damage(k).isPresent()) ? " with sound data" : "";
    return voters().anyMatch(k -> hasLaterLog(best, k) && k.commitIndex() >= best.commitIndex())
        ? "%s has the latest log of all %ss%s.".formatted(best.name(), rivals(), among)
        : "%s has the highest known commit index of all %ss%s: %s."
            .formatted(best.name(), rivals(), among, best.commitIndex());
  }

  private boolean hasLaterLog(Known one, Known other) {
    return source(one)
        .last()
        .flatMap(last -> source(other).last().filter(last::isAfter))
        .isPresent();
  }

  private List<SurvivorOption> options() {
    List<SurvivorOption> options = new ArrayList<>();
    for (Known k : known) {
      String what =
          damage(k).isPresent() ? "database copy" : k.role().name().toLowerCase(Locale.ROOT);
      options.add(option(k.name(), what, source(k), k.newest()));
    }
    compared
        .map(s -> {
          SnapshotContents c = s.contents();
          Optional<Instant> newest = c.kubernetes().newest();
          String file = PrivateFolder.origin(s.file());
          return option("snapshot", file, DataSource.of(s), newest);
        })
        .ifPresent(options::add);
    return options;
  }

  private SurvivorOption option(
      String name, String what, DataSource source, Optional<Instant> newest) {
    Optional<Duration> time =
        newest.flatMap(at -> newestOfAll().map(latest -> Duration.between(at, latest)));
    return new SurvivorOption(
        name,
        what,
        source.index(),
        source.revision(),
        newest,
        ranked.get(0).reach(ranked) - source.reach(ranked),
        time);
  }

  private Optional<Instant> newestOfAll() {
    Stream<Instant> snapshots =
        compared.stream().flatMap(s -> s.contents().kubernetes().newest().stream());
    return Stream.concat(snapshots, known.stream().flatMap(k -> k.newest().stream()))
        .max(Comparator.naturalOrder());
  }
}
