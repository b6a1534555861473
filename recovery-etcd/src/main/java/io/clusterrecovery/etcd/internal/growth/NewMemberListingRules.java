package io.clusterrecovery.etcd.internal.growth;

import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.host.HostIdentity;
import io.clusterrecovery.internal.shared.host.Labeled;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Whether what a cluster lists of a member that was just added belongs together: a pure function.
 *
 * @param add the member
 * @param members all members
 * @param host what its host says of itself, and where the members' URLs lead from there
 */
record NewMemberListingRules(MemberToAdd add, List<EtcdMember> members, HostIdentity host) {

  /** Copies the list. */
  NewMemberListingRules {
    members = List.copyOf(members);
  }

  static NewMemberListingRules of(MemberToAdd add, List<EtcdMember> members) {
    return new NewMemberListingRules(add, members, HostIdentity.of(add.host(), members));
  }

  /** Why it does not; nothing else may be added then. */
  List<Refusal> refusals() {
    List<Refusal> refusals =
        new ArrayList<>(new MemberListingRules(members, host.resolved()).refusals());
    Optional<EtcdMember> listed = MembershipRules.byPeerUrl(members, add.peerUrl());
    if (listed.isEmpty()) {
      refusals.add(refusal("is not in the member list with the peer URL " + add.peerUrl()));
    } else if (!listed.get().name().equals(add.name())) {
      refusals.add(
          refusal(
              "is in the member list with the name %s (%s)"
                  .formatted(listed.get().name(), listed.get().id())));
    } else if (!host.is(withoutPeers(listed.get()))) {
      refusals.add(
          refusal(
              "is in the member list with client URLs of another host: "
                  + listed.get().clientUrls()));
    }
    return refusals;
  }

  private static EtcdMember withoutPeers(EtcdMember member) {
    return new EtcdMember(
        member.id(), member.name(), List.of(), member.clientUrls(), member.role());
  }

  private Refusal refusal(String what) {
    return new Refusal(
        Code.MEMBER_MISMATCH,
        "The new member %s %s.".formatted(Labeled.memberOn(add.name(), labelOf(add.host())), what),
        "Find out which host runs which member before you add another one.");
  }
}
