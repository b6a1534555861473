package io.clusterrecovery.etcd.internal.restore;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.internal.host.HostIdentity;
import io.clusterrecovery.etcd.internal.memberdata.DataCheck;
import io.clusterrecovery.etcd.internal.members.EtcdOnHost;
import io.clusterrecovery.etcd.internal.members.MemberEvidence;
import io.clusterrecovery.etcd.internal.members.QuorumObservation;
import io.clusterrecovery.internal.shared.Setting;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * The members whose hosts lack the address that their own data lists. No start brings such a member
 * back.
 *
 * @param all whether that holds for each member that is left. Then even those that run cannot reach
 *     each other
 */
record MovedMembers(Set<String> names, boolean all) {
  static final MovedMembers NONE = new MovedMembers(Set.of(), false);

  /** A new address counts only if the person has accepted one. */
  static MovedMembers read(
      RestoreSettings settings,
      QuorumObservation seen,
      Map<String, RemoteHost> hosts,
      Map<String, DataCheck> checks) {
    if (!settings.forces(Setting.NEW_PEER_URL)) {
      return NONE;
    }
    Set<String> names = new HashSet<>();
    checks.forEach((name, check) ->
        check.database().stream()
            .flatMap(data -> data.current().stream())
            .filter(member ->
                member.name().equals(name)
                    && HostIdentity.of(requireNonNull(hosts.get(name)), List.of(member))
                        .findLackedAddressOrName(member)
                        .isPresent())
            .forEach(member -> names.add(name)));
    return new MovedMembers(
        names,
        seen.members().stream()
            .filter(one ->
                one.member().votes() && one.standing() != MemberEvidence.Standing.VOUCHED_LOST)
            .allMatch(one ->
                names.contains(one.member().name())
                    || (one.standing() == MemberEvidence.Standing.SURVIVOR
                        && HostIdentity.of(settings.survivor(), List.of())
                            .findLackedAddress(one.member())
                            .isPresent())));
  }

  /**
   * {@return the state of a member that counts as down} Any answer at its listed URLs outweighs the
   * move.
   */
  Optional<EtcdOnHost> judge(MemberEvidence member, BooleanSupplier mayRun) {
    boolean silent =
        member.client() == MemberEvidence.ClientAnswer.SILENT
            && member.peerPort() != MemberEvidence.PeerPort.OPEN;
    boolean atHand =
        member.standing() == MemberEvidence.Standing.SURVIVOR
            || (member.standing() == MemberEvidence.Standing.UNMENTIONED
                && member.host().hasMember());
    return names.contains(member.member().name())
            && silent
            && atHand
            && (all || !mayRun.getAsBoolean())
        ? Optional.of(new EtcdOnHost(EtcdOnHost.Etcd.CANNOT_START, "the host has a new address"))
        : Optional.empty();
  }
}
