package io.clusterrecovery.etcd.internal.restore;

import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.RestoreMethod.Restoration;
import java.util.List;

/**
 * What follows from the watch for {@link OldMembers}, which finds members that are on no list. A
 * restore that stops for them stays unfinished, so its resume watches again and then starts the API
 * servers.
 *
 * @param served whether an earlier attempt has started the restored etcd
 * @param inRecovery whether further steps build on the restore
 */
record OldMemberWatch(
    RestoreSettings settings, RestoreProof proof, boolean served, boolean inRecovery) {

  /** {@return the lines that an earlier attempt has judged} Their senders may be off by now. */
  List<String> readEarlierLines(Restoration restoration) {
    return served ? OldMembers.turnedAway(restoration) : List.of();
  }

  /**
   * Leaves the members that have tried to connect as a task, and fails unless the restore may go
   * on. A choice counts only if the person could make it with both clusters in sight.
   *
   * @param startsApi whether the restore would start API servers next
   */
  void conclude(List<String> asking, boolean startsApi, RunContext run) {
    proof.record(run);
    proof.keepWatch(run);
    if (asking.isEmpty()) {
      proof.closeTask(run);
      return;
    }
    RunningOldMembers.leaveTask(asking, run);
    if ((inRecovery || startsApi) && !(served && settings.kind().keep().isPresent())) {
      throw RunningOldMembers.failure(asking, settings.memberName(), startsApi, run);
    }
  }
}
