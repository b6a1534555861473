package io.clusterrecovery.etcd.internal.growth;

import io.clusterrecovery.Change;
import io.clusterrecovery.etcd.MemberStarter;
import io.clusterrecovery.etcd.MemberStarter.Stage;
import io.clusterrecovery.etcd.internal.growth.LearnerCalls.Standing;
import java.util.List;

/**
 * The growth by one member.
 *
 * @param add the member
 * @param stage how far it has come already
 * @param start how its etcd is started
 * @param actions what is left to be done for it
 */
record MemberGrowth(
    MemberToAdd add, Stage stage, MemberStarter.Start start, List<MembershipAction> actions) {

  /** Copies the list. */
  MemberGrowth {
    actions = List.copyOf(actions);
  }

  /** The growth by a member, of all moves that are planned. */
  static MemberGrowth of(
      MemberToAdd add, Stage stage, MemberStarter.Start start, List<MembershipAction> planned) {
    return new MemberGrowth(
        add, stage, start, planned.stream().filter(action -> action.isFor(add)).toList());
  }

  /** Where its first move is among all of them; at the end if it has none. */
  int firstOf(List<MembershipAction> planned) {
    return actions.isEmpty() ? planned.size() : planned.indexOf(actions.get(0));
  }

  /** The change after which it counts for quorum. */
  Change vote() {
    return actions.stream()
        .filter(MembershipAction::leadsToVote)
        .flatMap(action -> action.change().stream())
        .findFirst()
        .orElseThrow();
  }

  Change undo(Standing standing) {
    String id = "grow/undo-add/" + add.name();
    return standing == Standing.ABSENT
        ? Change.of(
            id, "clean up after the failed member", add.name(), "not a member", "not a member")
        : Change.of(
            id,
            "remove the new member again",
            add.name(),
            "added, not a voter yet",
            "not a member");
  }
}
