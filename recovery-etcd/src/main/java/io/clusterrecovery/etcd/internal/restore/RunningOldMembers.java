package io.clusterrecovery.etcd.internal.restore;

import io.clusterrecovery.Code;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.MemberName;
import io.clusterrecovery.etcd.internal.members.MemberEvidence.PeerPort;
import io.clusterrecovery.etcd.internal.members.PeerPorts;
import io.clusterrecovery.etcd.internal.members.QuorumObservation;
import io.clusterrecovery.internal.shared.OpenTasks;
import io.clusterrecovery.internal.shared.TaskSubject;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What follows when {@link OldMembers} still run after a restore: there may be two clusters. A
 * whole recovery stops, and a resumed one goes on only when their peer ports are closed.
 */
final class RunningOldMembers {
  private static final String SEEN = "oldMembersSeen";
  private static final String STOPPED = "oldMembersStopped";
  private static final String DECIDE =
      "Decide which cluster to keep. For the restored one, stop etcd and the API server on those"
          + " hosts for good, then resume the run. For the old one, ";
  private static final String DECIDE_OR_STOP = DECIDE + "stop both on the survivor.";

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
        Code.LOST_MEMBER_ALIVE, found(String.join("; ", seen)), DECIDE_OR_STOP, null);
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
            .filter(m -> !m.name().equals(settings.memberName()))
            .filter(m -> !m.peerUrls().contains(settings.peerUrl()))
            .toList();
    Map<URI, PeerPort> ports = PeerPorts.ask(settings.survivor(), others);
    List<EtcdMember> running =
        others.stream().filter(m -> PeerPorts.of(m, ports) == PeerPort.OPEN).toList();
    return running.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Refusal(Code.LOST_MEMBER_ALIVE, found(MemberName.labels(running)), DECIDE_OR_STOP));
  }

  /**
   * {@return why a resumed run must not start etcd on the restored data} An earlier attempt has
   * passed the gate, and members may have returned since.
   */
  static Optional<Refusal> refusalToStart(RestoreSettings settings, QuorumObservation seen) {
    List<EtcdMember> alive =
        seen.othersAlive().stream()
            .filter(m -> !m.peerUrls().contains(settings.peerUrl()))
            .toList();
    if (seen.status().isPresent() || alive.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new Refusal(
            Code.LOST_MEMBER_ALIVE,
            "The restored data is in place, but members of the old cluster run again: %s. A start could make two clusters."
                .formatted(MemberName.labels(alive)),
            DECIDE
                + (settings.kind().emptyHost()
                    ? "leave this run unfinished."
                    : "roll this run back.")));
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

  private static String found(String members) {
    return "etcd is restored, but members of the old cluster still run: %s. Two clusters may take writes."
        .formatted(members);
  }
}
