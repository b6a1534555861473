package io.clusterrecovery.etcd.internal.restore;

import io.clusterrecovery.Master;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.members.MemberEvidence;
import io.clusterrecovery.etcd.internal.members.QuorumObservation;
import io.clusterrecovery.etcd.internal.members.Witnesses;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the members of masters that were given by name and address, where the cluster does not know
 * the name: a member that has never started has none, and a removed one is not listed.
 */
final class MemberAliases {
  private MemberAliases() {}

  /**
   * {@return the settings with ids for members without a name, and without masters that have no
   * member} Those stay on the {@linkplain RestorePlaces list of places}.
   */
  static Optional<RestoreSettings> resolved(RestoreSettings settings, QuorumObservation seen) {
    Map<String, Optional<String>> meant = new HashMap<>();
    for (Map.Entry<String, Master> given : settings.witnesses().hosts().entrySet()) {
      if (seen.named(given.getKey()).isEmpty() && !seen.members().isEmpty()) {
        Optional<EtcdMember> there = findAt(given.getValue(), seen, settings);
        if (there.filter(EtcdMember::started).isEmpty()) {
          meant.put(given.getKey(), there.map(EtcdMember::id));
        }
      }
    }
    return meant.isEmpty()
        ? Optional.empty()
        : Optional.of(settings.renamed(name -> meant.getOrDefault(name, Optional.of(name))));
  }

  private static Optional<EtcdMember> findAt(
      Master master, QuorumObservation seen, RestoreSettings settings) {
    return seen.members().stream()
        .filter(member -> !mayBeSuccessor(master, member, seen, settings))
        .map(MemberEvidence::member)
        .filter(member -> Witnesses.isAt(member, master, settings.survivor()))
        .findFirst();
  }

  /**
   * A new master may have taken a lost member's address after a snapshot, or its DNS name in an
   * earlier run. Otherwise, another name at a member's address is a mistake.
   */
  private static boolean mayBeSuccessor(
      Master master, MemberEvidence member, QuorumObservation seen, RestoreSettings settings) {
    return member.member().started()
        && member.standing() == MemberEvidence.Standing.VOUCHED_LOST
        && (seen.source() == QuorumObservation.Source.SNAPSHOT
            || settings
                .witnesses()
                .hostOf(member.member())
                .filter(own -> !MasterIdentity.of(own).hasAnyAddress(List.of(master.address())))
                .isPresent());
  }
}
