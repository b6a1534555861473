package io.clusterrecovery.etcd.internal.restore;

import io.clusterrecovery.Code;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.MemberName;
import io.clusterrecovery.etcd.internal.members.Sighting;
import io.clusterrecovery.etcd.internal.status.EtcdService;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.plan.OpenTasks;
import io.clusterrecovery.internal.shared.plan.Task;
import io.clusterrecovery.internal.shared.plan.TaskSubject;
import java.util.List;
import java.util.Optional;

/** The refusals, failures and tasks for members of the old cluster that run: pure functions. */
final class RunningOldMembers {
  private static final String GIVE_UP =
      "To give those writes up, stop etcd and the API server on those hosts for good, then resume the run.";

  /**
   * A member exits when a cluster with its id says that it was removed (etcd, {@code
   * errMemberRemoved} in rafthttp). Its data stays as it was.
   */
  private static final String DECIDE =
      "Decide which cluster to keep. For the old one with its later writes, stop etcd and the API server on the restored %s, and start etcd on the old members if it has ended there. To give those writes up, stop etcd and the API server on the old members for good, then resume the run or repeat the command.";

  private RunningOldMembers() {}

  /** {@return the refusal of a new restore beside members that the cluster no longer has} */
  static Refusal againstRestore(List<Sighting> dropped) {
    return new Refusal(
        Code.LOST_MEMBER_ALIVE,
        "Former members of this cluster serve, although an earlier restore or a removal has dropped them: %s. A restore would make a second cluster beside them."
            .formatted(labelsWithAddresses(dropped)),
        "Run 'recover diagnose' on one of those hosts, since clients may have written there. To give those writes up, stop etcd and the API server on those hosts for good, then plan again.");
  }

  /** {@return the warning for such a member that does not serve, and may be a stranger} */
  static String warnOfDropped(Sighting dropped) {
    return "Something answers at the address of the former member %s. If that is its old host, switch it off: with other former members it could form a second cluster."
        .formatted(dropped.place().labelWithAddress());
  }

  /** {@return the refusal to replace the survivor's data, for members that have just returned} */
  static Refusal atTheGate(List<Sighting> running) {
    return new Refusal(
        Code.LOST_MEMBER_ALIVE,
        "The restore stops, because members of the old cluster run again: %s. It could make two clusters."
            .formatted(labelsWithAddresses(running)),
        "They may have newer data; 'recover diagnose' compares them. To give that up, stop etcd and the API server on those hosts for good.");
  }

  /** {@return the refusal to start restored data that is in place} */
  static Refusal againstStart(List<Sighting> running, RestoreSettings settings) {
    String keep =
        settings.kind().emptyHost()
            ? "abandon this run, and switch its host off"
            : "roll this run back now";
    if (settings.service().filter(EtcdService::startsFencedSurvivor).isEmpty()) {
      keep += ": a reboot could start the restored data";
    }
    return new Refusal(
        Code.LOST_MEMBER_ALIVE,
        "The restored etcd is not started, because members of the old cluster run again: %s. A start could make two clusters."
            .formatted(Sighting.labels(running)),
        "To keep their writes, %s. %s".formatted(keep, GIVE_UP));
  }

  /** {@return the refusal to start restored data while lost hosts are on, with etcd stopped} */
  static Refusal againstStartBesideHosts(List<Sighting> back) {
    return new Refusal(
        Code.LOST_MEMBER_ALIVE,
        "The restored etcd is not started, because lost hosts have come back since the plan: %s. They may have taken writes, and their next start could make two clusters."
            .formatted(Sighting.labels(back)),
        "Resume the run: its plan compares their data, and fences them.");
  }

  /** {@return the same where the SDK cannot look at those hosts} */
  static Refusal againstStartBesideUnsearched(List<EtcdMember> on) {
    return new Refusal(
        Code.LOST_MEMBER_ALIVE,
        "The restored etcd is not started, because the hosts of lost members are on, and the SDK has not logged in there: %s. Their etcd could start, and form a second cluster."
            .formatted(MemberName.inWords(on.stream().map(MemberName::label).toList())),
        "To keep their writes, roll this run back now. Otherwise switch those hosts off, or let the SDK log in there, and resume the run.");
  }

  /**
   * {@return the refusal to build on restored data that serves, unless the person has chosen it}
   *
   * @param restored the members of the restored cluster
   * @param keep the member whose cluster the person keeps
   */
  static Optional<Refusal> againstGoingOn(
      List<Sighting> running, List<String> restored, Optional<String> keep) {
    return running.isEmpty() || isChosenOver(running, restored, keep)
        ? Optional.empty()
        : Optional.of(
            new Refusal(
                Code.LOST_MEMBER_ALIVE,
                found("run again", labelsWithAddresses(running)),
                DECIDE.formatted(MemberName.inWords(restored))
                    + " If you cannot stop them yet, %s goes on beside them."
                        .formatted(Setting.KEEP_CLUSTER_OF.quoting(restored.getFirst()))));
  }

  /** A name means the host that has it now, also if an old member has the same. */
  private static boolean isChosenOver(
      List<Sighting> running, List<String> restored, Optional<String> keep) {
    return keep.isPresent()
        && (restored.contains(keep.get())
            || running.stream()
                .noneMatch(one -> MemberName.means(keep.get(), one.place().member())));
  }

  /** Adds that refusal to a plan, or else the choice and its task. */
  static void tell(
      List<Sighting> running, List<String> restored, Optional<String> keep, Plan.Builder plan) {
    Optional<Refusal> refusal = againstGoingOn(running, restored, keep);
    if (refusal.isPresent()) {
      plan.refuse(refusal.get());
    } else if (!running.isEmpty()) {
      plan.forced(Setting.KEEP_CLUSTER_OF.quoting(keep.orElseThrow()));
      plan.warn(found("run again", labelsWithAddresses(running)));
      OpenTasks.plan(
          plan, Task.about(TaskSubject.OLD_MEMBERS.name(), task(labelsWithAddresses(running))));
    }
  }

  /**
   * Adds the refusal to grow a cluster whose predecessor cannot be looked for, or else the choice.
   *
   * @param why has a clause as its finding
   */
  static void tellUnknown(
      Refusal why, List<String> restored, Optional<String> keep, Plan.Builder plan) {
    String found =
        "The SDK cannot tell whether an old cluster still serves: %s.".formatted(why.found());
    if (keep.isPresent()) {
      plan.forced(Setting.KEEP_CLUSTER_OF.quoting(keep.get()));
      plan.warn(found);
    } else {
      plan.refuse(
          why.code(),
          found,
          "%s If you know that none does, %s goes on without that look."
              .formatted(why.next(), Setting.KEEP_CLUSTER_OF.quoting(restored.getFirst())));
    }
  }

  /** Makes the members that have tried to connect a task of the run. */
  static void leaveTask(List<String> asking, RunContext run) {
    run.remainsFor(TaskSubject.OLD_MEMBERS.name(), List.of(task(String.join("; ", asking))));
  }

  /**
   * {@return the failure of a restore whose etcd they have tried to connect to}
   *
   * @param withheld whether the restore would have started API servers next
   */
  static RecoveryException failure(
      List<String> asking, String restored, boolean withheld, RunContext run) {
    return run.failure(
        Code.LOST_MEMBER_ALIVE,
        found("have tried to connect to it", String.join("; ", asking))
            + (withheld ? " The SDK has started no API server on the restored data." : ""),
        DECIDE.formatted(restored),
        null);
  }

  private static String task(String members) {
    return "Stop these members of the old cluster: %s.".formatted(members);
  }

  private static String found(String sign, String members) {
    return "etcd is restored, but members of the old cluster %s: %s. Two clusters may take writes."
        .formatted(sign, members);
  }

  private static String labelsWithAddresses(List<Sighting> running) {
    return String.join(", ", Sighting.labelsWithAddresses(running));
  }
}
