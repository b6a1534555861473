package io.clusterrecovery.etcd.internal.diagnosis;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunId;
import io.clusterrecovery.etcd.Advice;
import io.clusterrecovery.etcd.HostCommand;
import io.clusterrecovery.etcd.RestoreMethod;
import io.clusterrecovery.etcd.internal.MemberName;
import io.clusterrecovery.etcd.internal.history.StartRules;
import io.clusterrecovery.etcd.internal.hold.ApiServerStop;
import io.clusterrecovery.etcd.internal.hold.ControllerHold;
import io.clusterrecovery.etcd.internal.restore.RestoreProgress;
import io.clusterrecovery.etcd.internal.status.EtcdService;
import io.clusterrecovery.etcd.internal.status.ProcessState;
import io.clusterrecovery.internal.shared.Reading;
import io.clusterrecovery.internal.shared.RunFolder;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The fences, holds and moved data of runs that have no lock any more, and the advice that ends
 * them.
 *
 * @param fences the run that keeps etcd, or the API server beside a restored etcd, from starting,
 *     by the name of each such host
 * @param restores the restores of those runs, by the runs' ids
 * @param holds the run that holds the controllers, by the name of each such host
 */
public record RunLeftovers(
    Map<String, String> fences, Map<String, RunLocks.Restore> restores, Map<String, String> holds) {
  static final RunLeftovers NONE = new RunLeftovers(Map.of(), Map.of(), Map.of());

  /** Asks only the hosts on which the first look has found a fence, a hold, or a cluster of one. */
  static RunLeftovers read(HostReports reports, RestoreMethod method, EtcdService service) {
    Map<String, String> fences = new TreeMap<>();
    Map<String, String> holds = new TreeMap<>();
    for (HostReports.Report report : reports.all()) {
      String name = report.host().name();
      RemoteHost host = report.host().host();
      Optional<MemberLook> look = report.seen().map(MemberObserver.Seen::look);
      if (look.filter(one -> one.process() == ProcessState.FENCED).isPresent()) {
        // The stop of a survivor names no run on OpenShift, nor does that of an earlier release.
        Reading.find(
                () ->
                    service
                        .fencedBy(host)
                        .map(RunFolder::runOf)
                        .or(() -> RestoreProgress.newestRunOn(host)))
            .orNote("which run has fenced " + name)
            .ifPresent(run -> fences.put(name, run));
      }
      if (look.filter(one -> one.quorum() && one.members().size() == 1).isPresent()) {
        Reading.find(
                () ->
                    RestoreProgress.newestRunOn(host)
                        .filter(run -> ApiServerStop.isKeptBy(new RunId(run), host)))
            .orNote("whether a run keeps the API server on %s stopped".formatted(name))
            .ifPresent(run -> fences.put(name, run));
      }
      if (look.map(MemberLook::causes).orElse(report.causes()).contains(HostCauses.held(name))) {
        Reading.find(() -> ControllerHold.runOn(host))
            .orNote("which run holds the controllers on " + name)
            .ifPresent(run -> holds.put(name, run));
      }
    }
    return new RunLeftovers(
        fences, RunLocks.readRestores(Set.copyOf(fences.values()), reports.hosts(), method), holds);
  }

  /**
   * {@return the rollback that brings the old cluster's data back into use} Once a restore is
   * verified, its cluster may have taken writes, and the old data is no longer the newest.
   */
  Optional<Advice> rollback(Roster roster) {
    List<String> serving = Roster.names(roster.those(MemberLook::quorum));
    Set<String> superseded = StartRules.superseded(roster.histories()).keySet();
    return restores.entrySet().stream()
        .filter(one -> serving.isEmpty() || serving.equals(List.of(one.getValue().survivor())))
        .filter(
            one ->
                isOpen(one.getKey(), one.getValue(), roster)
                    && !superseded.containsAll(fencedBy(one.getKey())))
        .max(Map.Entry.comparingByKey())
        .map(one -> rollback(one.getKey(), one.getValue()));
  }

  /**
   * Unverified data that has started may have served for long. A rollback leaves some fences on
   * purpose.
   */
  private boolean isOpen(String run, RunLocks.Restore restore, Roster roster) {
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

  private Advice rollback(String run, RunLocks.Restore restore) {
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

  /** {@return the release of the controllers, once etcd serves} */
  Optional<Advice> release(Roster roster) {
    if (!roster.hasQuorum() || holds.isEmpty()) {
      return Optional.empty();
    }
    List<String> hosts = List.copyOf(holds.keySet());
    return Optional.of(
        Advices.onHosts(
            Advice.Action.RELEASE_CONTROLLERS,
            "Release the controllers on %s, which also opens the API's port. The plan tells first how to get any lost objects back."
                .formatted(MemberName.inWords(hosts)),
            hosts,
            List.of(
                new HostCommand(
                    hosts.get(0),
                    List.of(
                        "recover",
                        "rollback",
                        Collections.max(holds.values()),
                        "--abandon",
                        "--release-controllers"))),
            Advice.Need.CHOICE));
  }
}
