package io.clusterrecovery.etcd.internal.restore;

import io.clusterrecovery.Master;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.Urls;
import io.clusterrecovery.etcd.internal.members.LostHost;
import io.clusterrecovery.etcd.internal.members.MemberEvidence;
import io.clusterrecovery.etcd.internal.members.MemberEvidence.PeerPort;
import io.clusterrecovery.etcd.internal.members.PeerPorts;
import io.clusterrecovery.etcd.internal.members.QuorumObservation;
import io.clusterrecovery.etcd.internal.members.Witnesses;
import io.clusterrecovery.internal.shared.Reassigned;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Finds the members of masters that were given by name and address, where the cluster does not know
 * the name: a member that has never started has none, and a removed one is not listed.
 */
final class MemberAliases {
  private MemberAliases() {}

  /**
   * {@return the settings with ids for members without a name, and without hosts that have none}
   *
   * @param removed tells whether the cluster has removed the member on a host
   */
  static Optional<RestoreSettings> resolved(
      RestoreSettings settings, QuorumObservation seen, Predicate<String> removed) {
    Map<String, Optional<String>> meant = new HashMap<>();
    settings
        .witnesses()
        .hosts()
        .forEach(
            (name, master) -> {
              if (seen.named(name).isEmpty() && !seen.members().isEmpty()) {
                Optional<EtcdMember> there =
                    seen.members().stream()
                        .filter(member -> !mayHaveSuccessor(member, seen))
                        .map(MemberEvidence::member)
                        .filter(member -> Witnesses.isAt(member, master, settings.survivor()))
                        .findFirst();
                if (there.isPresent()
                    ? !there.get().started()
                    : (removed.test(name) || !hasPeerPort(settings, name, master))) {
                  meant.put(name, there.map(EtcdMember::id));
                }
              }
            });
    return meant.isEmpty()
        ? Optional.empty()
        : Optional.of(settings.renamed(name -> meant.getOrDefault(name, Optional.of(name))));
  }

  /**
   * After a snapshot, a new master may have taken the address of a lost member. In the survivor's
   * own list, another name at that address is a mistake.
   */
  private static boolean mayHaveSuccessor(MemberEvidence member, QuorumObservation seen) {
    return seen.source() == QuorumObservation.Source.SNAPSHOT
        && member.member().started()
        && member.standing() == MemberEvidence.Standing.VOUCHED_LOST;
  }

  /** {@return the masters without a member on which an etcd runs all the same} */
  static List<String> findUnlistedRunning(RestoreSettings settings, QuorumObservation seen) {
    return settings.witnesses().hosts().entrySet().stream()
        .filter(
            given ->
                seen.named(given.getKey()).isEmpty()
                    && hasPeerPort(settings, given.getKey(), given.getValue()))
        .map(Map.Entry::getKey)
        .sorted()
        .toList();
  }

  /** An etcd that runs there may be of a cluster that the survivor does not know of. */
  private static boolean hasPeerPort(RestoreSettings settings, String name, Master master) {
    LostHost lost = settings.lostHosts().get(name);
    if ((lost == null ? settings.memberHosts().get(name) : lost.host()) instanceof Reassigned) {
      return false;
    }
    String host = master.address().contains(":") ? "[" + master.address() + "]" : master.address();
    URI url = URI.create("https://" + host + ":" + Urls.port(settings.peerUrl()));
    return PeerPorts.askAt(settings.survivor(), List.of(url)).containsValue(PeerPort.OPEN);
  }
}
