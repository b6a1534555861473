package io.clusterrecovery.etcd;

import io.clusterrecovery.Change;
import io.clusterrecovery.Loss;
import io.clusterrecovery.Printable;
import io.clusterrecovery.RunId;
import io.clusterrecovery.internal.screen.RemainingTasks;
import io.clusterrecovery.internal.shared.plan.LossEntry;
import java.time.Instant;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/**
 * The restored etcd, as it was read back.
 *
 * @param run the run that restored it, by which it can be rolled back
 * @param clusterId the restored cluster's id, in hexadecimal
 * @param member its only voter at that time
 * @param revision its revision when it was verified
 * @param verifiedAt when it was verified; a repeated or resumed run returns the time of the first
 *     verification
 * @param oldMembersSeen members of the old cluster that still run and tried to connect; stop them.
 *     Normally empty
 * @param before the snapshot of the survivor from before the restore
 * @param after the snapshot of the restored etcd
 * @param changed the changes of this call; empty if nothing had to be changed
 * @param remaining the tasks that people must still do
 * @param sourceRevision the revision of the snapshot or of the survivor's data, before any bump.
 *     Empty if the SDK could not read it, or if this call has found etcd restored already
 * @param formerMembers the other members that the old cluster or the snapshot has listed, by name.
 *     Their hosts must not come back with their data. Empty if this call has found etcd restored
 *     already
 * @param formerMembersRunning the members that {@code oldMembersSeen} describes, as far as etcd
 *     logs their ids
 * @param losses the data that the restore has given up, as its plan has named it. Empty if this
 *     call has found etcd restored by another run
 * @param controllersHeld whether the controllers wait for {@link
 *     QuorumRestorer#releaseControllers()}. If a hazard holds them, {@code remaining} tells what to
 *     do first
 */
public record RestoreResult(
    RunId run,
    String clusterId,
    EtcdMember member,
    long revision,
    Instant verifiedAt,
    List<String> oldMembersSeen,
    SafetySnapshot before,
    SafetySnapshot after,
    List<Change> changed,
    List<String> remaining,
    OptionalLong sourceRevision,
    List<EtcdMember> formerMembers,
    List<EtcdMember> formerMembersRunning,
    List<Loss> losses,
    boolean controllersHeld) {

  /** Copies the lists. */
  public RestoreResult {
    oldMembersSeen = List.copyOf(oldMembersSeen);
    changed = List.copyOf(changed);
    losses = List.copyOf(losses);
    remaining = List.copyOf(remaining);
    formerMembers = List.copyOf(formerMembers);
    formerMembersRunning = List.copyOf(formerMembersRunning);
  }

  @Override
  public String toString() {
    String text =
        "etcd restored in run %s: cluster %s of %s, revision %s, verified at %s%s%s%s%s%s"
            .formatted(
                run,
                clusterId,
                member,
                revision,
                verifiedAt,
                LossEntry.tellInThePast(losses).map(line -> "\n  " + line).orElse(""),
                oldMembersSeen.stream()
                    .map(old -> "\n  STILL RUNS, of the old cluster: " + old)
                    .collect(Collectors.joining()),
                "\n  snapshot before: " + before,
                "\n  snapshot after: " + after,
                Change.lines(changed));
    return Printable.lines(RemainingTasks.after(text, remaining()));
  }
}
