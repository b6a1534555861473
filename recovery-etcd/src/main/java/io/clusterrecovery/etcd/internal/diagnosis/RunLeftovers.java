package io.clusterrecovery.etcd.internal.diagnosis;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunId;
import io.clusterrecovery.etcd.Advice;
import io.clusterrecovery.etcd.RestoreMethod;
import io.clusterrecovery.etcd.internal.MemberName;
import io.clusterrecovery.etcd.internal.history.MemberHistory;
import io.clusterrecovery.etcd.internal.history.StartRules;
import io.clusterrecovery.etcd.internal.hold.ApiServerStop;
import io.clusterrecovery.etcd.internal.hold.ControllerHold;
import io.clusterrecovery.etcd.internal.memberdata.SurvivorData;
import io.clusterrecovery.etcd.internal.ranking.Finding;
import io.clusterrecovery.etcd.internal.ranking.Prescription;
import io.clusterrecovery.etcd.internal.ranking.Rank;
import io.clusterrecovery.etcd.internal.restore.RestoreProgress;
import io.clusterrecovery.etcd.internal.status.EtcdService;
import io.clusterrecovery.etcd.internal.status.ProcessState;
import io.clusterrecovery.internal.shared.host.Reading;
import io.clusterrecovery.internal.shared.host.RunFolder;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The fences, holds and moved data of runs that have no lock any more, and the advice that ends
 * them.
 *
 * <ul>
 *   <li>A fenced host joins again if etcd has quorum.
 *   <li>An unverified restore is rolled back if etcd has no quorum, or the restore has not started
 *       the API server. The next diagnosis then ranks the old data with the other sources.
 *   <li>If the restored cluster is silent or lost, its host is switched on, or a fenced host is
 *       restored.
 *   <li>A hold is released.
 * </ul>
 *
 * @param fences the run that keeps etcd, or the API server beside a restored etcd, from starting,
 *     by the name of each such host
 * @param restores the restores of those runs, by the runs' ids
 * @param holds the run that holds the controllers, by the name of each such host
 * @param discarded the data with writes that a run has moved aside, one for each host; only read if
 *     no host has other data with content
 */
public record RunLeftovers(
    Map<String, String> fences,
    Map<String, RunLocks.Restore> restores,
    Map<String, String> holds,
    List<Discarded> discarded) {

  /** Each look at a database takes some commands. */
  private static final int MOST_READ = 3;

  /**
   * Data that a discard or a change of masters has moved aside.
   *
   * @param folder the one that has its folder {@code member}
   * @param directory etcd's data directory
   */
  record Discarded(String host, String folder, String directory, long revision) {}

  static final RunLeftovers NONE = new RunLeftovers(Map.of(), Map.of(), Map.of(), List.of());

  /** Asks only the hosts on which the first look has found a fence, a hold, or a cluster of one. */
  static RunLeftovers read(HostReports reports, RestoreMethod method, EtcdService service) {
    Map<String, String> fences = new TreeMap<>();
    Map<String, String> holds = new TreeMap<>();
    for (HostReports.Report report : reports.all()) {
      String name = report.host().name();
      RemoteHost host = report.host().host();
      Optional<MemberObservation> look = report.seen().map(MemberObserver.Seen::look);
      if (look.filter(one -> one.process() == ProcessState.FENCED).isPresent()) {
        // The stop of a survivor names no run on OpenShift, nor does that of an earlier release.
        Reading.find(() ->
                service
                    .fencedBy(host)
                    .map(RunFolder::runOf)
                    .or(() -> RestoreProgress.newestRunOn(host)))
            .orNote("which run has fenced " + name)
            .ifPresent(run -> fences.put(name, run));
      }
      if (look.filter(one -> one.quorum() && one.members().size() == 1).isPresent()) {
        Reading.find(() ->
                RestoreProgress.newestRunOn(host)
                    .filter(run -> ApiServerStop.isKeptBy(new RunId(run), host)))
            .orNote("whether a run keeps the API server on %s stopped".formatted(name))
            .ifPresent(run -> fences.put(name, run));
      }
      if (look.map(MemberObservation::causes)
          .orElse(report.causes())
          .contains(HostCauses.held(name))) {
        Reading.find(() -> ControllerHold.runOn(host))
            .orNote("which run holds the controllers on " + name)
            .ifPresent(run -> holds.put(name, run));
      }
    }
    return new RunLeftovers(
        fences,
        RunLocks.readRestores(Set.copyOf(fences.values()), reports.hosts(), method),
        holds,
        readDiscarded(reports));
  }

  private static List<Discarded> readDiscarded(HostReports reports) {
    if (!MemberRoster.of(reports.looks()).histories().stream()
        .allMatch(one -> one.isBlank() || one.bare() || one.members().isEmpty())) {
      return List.of();
    }
    return Concurrently.map(
            reports.all(),
            report -> report.seen().flatMap(seen -> findDiscarded(report.host().host(), seen)))
        .stream()
        .flatMap(Optional::stream)
        .toList();
  }

  /**
   * The highest revision counts, since an empty cluster may have been discarded after the real one.
   */
  private static Optional<Discarded> findDiscarded(RemoteHost host, MemberObserver.Seen seen) {
    return seen.look().directory().stream()
        .flatMap(directory ->
            seen.aside().stream()
                .limit(MOST_READ)
                .map(folder ->
                    new Discarded(
                        seen.look().name(),
                        folder,
                        directory,
                        SurvivorData.in(host, () -> Optional.of(folder)).revision())))
        .filter(data -> MemberHistory.isWritten(data.revision()))
        .max(Comparator.comparingLong(Discarded::revision));
  }

  /** {@return the sentences that come before an advice to go on without that data; may be empty} */
  String tellDiscarded() {
    if (discarded.isEmpty()) {
      return "";
    }
    return "An earlier run has moved data aside: %s. If that is your cluster, restore nothing. Stop etcd, move any folder 'member' out of %s, put that one there, and diagnose again. Go on only if you do not want that data. "
        .formatted(
            discarded.stream()
                .collect(
                    Collectors.groupingBy(
                        data -> "%s/member (revision %s)".formatted(data.folder(), data.revision()),
                        LinkedHashMap::new,
                        Collectors.mapping(Discarded::host, Collectors.toList())))
                .entrySet()
                .stream()
                .map(same -> same.getKey() + " on " + MemberName.inWords(same.getValue()))
                .collect(Collectors.joining("; ")),
            discarded.stream()
                .map(Discarded::directory)
                .distinct()
                .collect(Collectors.joining(" or ")));
  }

  /**
   * {@return the rollback that brings the old cluster's data back into use} Once a restore is
   * verified, its cluster may have taken writes, and the old data is no longer the newest.
   */
  Optional<Finding> findRollback(MemberRoster roster) {
    List<String> serving = MemberRoster.names(roster.those(MemberObservation::quorum));
    Set<String> superseded = StartRules.superseded(roster.histories()).keySet();
    return restores.entrySet().stream()
        .filter(one -> serving.isEmpty() || serving.equals(List.of(one.getValue().survivor())))
        .filter(one ->
            isOpen(one.getKey(), one.getValue(), roster)
                && !superseded.containsAll(fencedBy(one.getKey())))
        .max(Map.Entry.comparingByKey())
        .map(one ->
            new Finding(Rank.ROLLBACK, List.of(), List.of(rollback(one.getKey(), one.getValue()))));
  }

  /**
   * Unverified data that has started may have served for long. A rollback leaves some fences on
   * purpose.
   */
  private boolean isOpen(String run, RunLocks.Restore restore, MemberRoster roster) {
    boolean stopped = fencedBy(run).contains(restore.survivor());
    return switch (restore.progress()) {
      case NOT_MOVED -> true;
      case MOVED -> stopped;
      case UNDONE ->
          stopped
              || !roster
                  .those(look -> fencedBy(run).contains(look.name()) && !roster.mustJoin(look))
                  .isEmpty();
      case VERIFIED -> false;
    };
  }

  private Prescription rollback(String run, RunLocks.Restore restore) {
    String moved =
        restore.progress() == RestoreProgress.MOVED
            ? " The run has moved the old data of %s aside, and the rollback puts it back."
                .formatted(restore.survivor())
            : "";
    return RunLocks.rollBack(
        "First roll back the unfinished run that has stopped the control plane on %s.%s Take other advice only if that is refused."
            .formatted(MemberName.inWords(fencedBy(run)), moved),
        run,
        fencedBy(run));
  }

  private List<String> fencedBy(String run) {
    return fences.keySet().stream().filter(host -> run.equals(fences.get(host))).sorted().toList();
  }

  /** {@return the release of the controllers, if their run is known} */
  Optional<Prescription> release() {
    if (holds.isEmpty()) {
      return Optional.empty();
    }
    List<String> hosts = List.copyOf(holds.keySet());
    return Optional.of(
        Prescription.ending(
            Advice.Action.RELEASE_CONTROLLERS,
            "Release the controllers on %s, which also opens the API's port. The plan tells first how to get any lost objects back."
                .formatted(MemberName.inWords(hosts)),
            Collections.max(holds.values()),
            hosts,
            hosts.get(0)));
  }
}
