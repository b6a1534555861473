package io.clusterrecovery.etcd.internal.restore;

import io.clusterrecovery.Code;
import io.clusterrecovery.Poll;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Wait;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.MemberName;
import io.clusterrecovery.etcd.internal.members.MemberEvidence.PeerPort;
import io.clusterrecovery.etcd.internal.members.Patience;
import io.clusterrecovery.etcd.internal.members.PeerPorts;
import io.clusterrecovery.etcd.internal.members.Quorum;
import io.clusterrecovery.etcd.internal.members.QuorumObservation;
import io.clusterrecovery.etcd.internal.status.EtcdService;
import io.clusterrecovery.internal.shared.Concurrently;
import io.clusterrecovery.internal.shared.MasterIdentity;
import io.clusterrecovery.internal.shared.OldData;
import io.clusterrecovery.internal.shared.OpenTasks;
import io.clusterrecovery.internal.shared.ReadOnlyWork;
import io.clusterrecovery.internal.shared.TaskSubject;
import java.net.URI;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The consequences when {@link OldMembers} still run after a restore: there may be two clusters. A
 * whole recovery stops, and a resumed one goes on only when their peer ports are closed.
 */
final class RunningOldMembers {
  private static final String SEEN = "oldMembersSeen";
  private static final String STOPPED = "oldMembersStopped";
  private static final String MAJORITY = "oldMajorityReturned-";
  private static final String GIVE_UP =
      "To give those writes up, stop etcd and the API server on those hosts for good, then resume the run.";

  /**
   * A member exits when a cluster with its id says that it was removed (etcd, {@code
   * errMemberRemoved} in rafthttp). Its data stays as it was.
   */
  private static final String DECIDE_OR_STOP =
      "Decide which cluster to keep. For the old one with its later writes, stop etcd and the API server on the survivor, and start etcd on those hosts if it has ended there. "
          + GIVE_UP;

  private static final Wait LOOK =
      Wait.named("the other members are still down", Duration.ofMinutes(1));

  private RunningOldMembers() {}

  /**
   * Makes them a task of the run.
   *
   * @param seen the members with their hosts; usually none
   * @param stopping whether the run stops for them
   */
  static void record(List<String> seen, boolean stopping, RunContext run) {
    if (seen.isEmpty()) {
      markStopped(run);
      OpenTasks.close(run, TaskSubject.OLD_MEMBERS.name());
    } else {
      String task = "Stop these members of the old cluster: %s.".formatted(String.join("; ", seen));
      if (stopping) {
        run.once(SEEN, () -> task);
      }
      run.remainsFor(TaskSubject.OLD_MEMBERS.name(), List.of(task));
    }
  }

  static RecoveryException failure(List<String> seen, RunContext run) {
    return run.failure(
        Code.LOST_MEMBER_ALIVE,
        found("have tried to connect to it", String.join("; ", seen)),
        DECIDE_OR_STOP,
        null);
  }

  /**
   * {@return why a run that has stopped for them cannot go on}
   *
   * @param old the members from before the restore
   */
  static Optional<Refusal> refusal(RestoreSettings settings, List<EtcdMember> old, RunContext run) {
    if (run.remembered(SEEN).isEmpty() || run.remembered(STOPPED).isPresent()) {
      return Optional.empty();
    }
    List<EtcdMember> others =
        old.stream()
            .filter(m -> !settings.observer(Patience.FULL).isReassigned(m, old))
            .filter(
                m ->
                    !MasterIdentity.ofMember(settings.memberName(), settings.peerUrl())
                        .hasMember(m.name(), m.peerUrls()))
            .toList();
    Map<URI, PeerPort> ports = settings.observer(Patience.FULL).askPeerPorts(others);
    List<EtcdMember> running =
        others.stream().filter(m -> PeerPorts.of(m, ports) == PeerPort.OPEN).toList();
    return running.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Refusal(
                Code.LOST_MEMBER_ALIVE,
                found("still run", MemberName.labels(running)),
                DECIDE_OR_STOP));
  }

  /**
   * {@return why a resumed run must not start etcd on the restored data} An earlier attempt has
   * passed the gate, and members may have returned since.
   */
  static Optional<Refusal> refusalToStart(
      RestoreSettings settings, QuorumObservation seen, RunContext run) {
    return seen.status().isPresent()
        ? Optional.empty()
        : refusalToStart(
            settings,
            seen,
            seen.othersAlive(),
            MemberAliases.findUnlistedRunning(settings, seen),
            run);
  }

  /** The last look before restored data starts. The gate's proof may be minutes old by then. */
  static void requireNoneBack(RestoreSettings settings, QuorumObservation planned, RunContext run) {
    Supplier<List<String>> asked =
        Concurrently.supply(
            () -> ReadOnlyWork.run(() -> MemberAliases.findUnlistedBack(settings, planned)));
    Supplier<List<EtcdMember>> returned =
        ReturnedHosts.begin(doubtfulHosts(settings, planned), settings.peerUrl());
    List<EtcdMember> answering =
        run.await(
            LOOK,
            () ->
                Poll.done(
                    ReadOnlyWork.run(() -> settings.observer(Patience.FULL).findRunning(planned))));
    List<EtcdMember> running =
        Stream.concat(answering.stream(), returned.get().stream()).distinct().toList();
    List<String> unlisted = asked.get();
    if (!(running.isEmpty() && unlisted.isEmpty())
        && settings.observer(Patience.FULL).survivorStatus().isPresent()) {
      // An earlier attempt has started it. OldMembers then reports the two clusters.
      return;
    }
    Optional<Refusal> refusal = refusalToStart(settings, planned, running, unlisted, run);
    if (refusal.isPresent()) {
      throw new RefusedException(refusal.get(), null);
    }
  }

  /**
   * {@return the hosts that may have no fence} Those are lost, or the plan has not reached them.
   */
  private static Map<EtcdMember, RemoteHost> doubtfulHosts(
      RestoreSettings settings, QuorumObservation planned) {
    Map<EtcdMember, RemoteHost> hosts = new LinkedHashMap<>();
    for (Map.Entry<String, RemoteHost> given : settings.otherHosts().entrySet()) {
      boolean lost = settings.lostHosts().containsKey(given.getKey());
      planned
          .named(given.getKey())
          .filter(seen -> lost || !seen.host().isReached())
          .ifPresent(seen -> hosts.put(seen.member(), given.getValue()));
    }
    return hosts;
  }

  private static Optional<Refusal> refusalToStart(
      RestoreSettings settings,
      QuorumObservation seen,
      List<EtcdMember> running,
      List<String> unlisted,
      RunContext run) {
    List<EtcdMember> alive =
        running.stream().filter(m -> !m.peerUrls().contains(settings.peerUrl())).toList();
    if (alive.isEmpty() && unlisted.isEmpty()) {
      return Optional.empty();
    }
    Quorum quorum =
        new Quorum((int) seen.members().stream().filter(m -> m.member().votes()).count());
    if (alive.stream().filter(EtcdMember::votes).count() >= quorum.needed()) {
      new JournalSeries(run, MAJORITY)
          .add(alive.stream().map(MemberName::given).collect(Collectors.joining("\n")));
    }
    String keep =
        settings.kind().emptyHost()
            ? "abandon this run, and switch its host off"
            : "roll this run back now";
    if (settings.service().filter(EtcdService::startsFencedSurvivor).isEmpty()) {
      keep += ": a reboot could start the restored data";
    }
    return Optional.of(
        new Refusal(
            Code.LOST_MEMBER_ALIVE,
            "The restored etcd is not started, because members of the old cluster run again: %s. A start could make two clusters."
                .formatted(
                    Stream.concat(alive.stream().map(MemberName::label), unlisted.stream())
                        .collect(Collectors.joining(", "))),
            "To keep their writes, %s. %s".formatted(keep, GIVE_UP)));
  }

  /** {@return the members that this run has seen running again, if they were enough for quorum} */
  static OldData returnedMajority(RunContext run) {
    JournalSeries seen = new JournalSeries(run, MAJORITY);
    return new OldData(
        seen.last().stream()
            .flatMap(String::lines)
            .distinct()
            .collect(Collectors.toMap(name -> name, name -> OldData.returned(seen.size()))));
  }

  /** From now on, new members may have the addresses of the old ones. */
  static void markStopped(RunContext run) {
    run.remembered(SEEN)
        .ifPresent(
            task -> {
              run.once(STOPPED, () -> "yes");
              OpenTasks.close(run, TaskSubject.OLD_MEMBERS.name());
            });
  }

  private static String found(String sign, String members) {
    return "etcd is restored, but members of the old cluster %s: %s. Two clusters may take writes."
        .formatted(sign, members);
  }
}
