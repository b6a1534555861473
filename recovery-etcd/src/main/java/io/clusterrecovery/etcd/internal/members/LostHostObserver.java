package io.clusterrecovery.etcd.internal.members;

import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.EtcdPresence;
import io.clusterrecovery.etcd.RestoreMethod;
import io.clusterrecovery.etcd.internal.MemberName;
import io.clusterrecovery.etcd.internal.host.EtcdProcesses;
import io.clusterrecovery.etcd.internal.host.HostData;
import io.clusterrecovery.etcd.internal.host.HostIdentity;
import io.clusterrecovery.etcd.internal.host.PresenceDecision;
import io.clusterrecovery.etcd.internal.setup.EtcdInstance;
import io.clusterrecovery.etcd.internal.storage.WalHead;
import java.util.List;
import java.util.Optional;

/**
 * Looks at the host of a member that the caller calls lost. Changes nothing.
 *
 * @param members all members; a former one can have the name of today's
 */
record LostHostObserver(RestoreMethod method, RemoteHost survivor, List<EtcdMember> members) {
  /** An etcd that crashes has its log and its ports open for a moment at each start. */
  private static final int LOOKS = 3;

  private static final int SSH_PORT = 22;

  EtcdOnHost observe(LostHost lost, EtcdMember member, Patience patience) {
    Optional<Refusal> failure = lost.tryLogin(patience);
    if (failure.isPresent()) {
      return LostHostRules.withoutLogin(
          failure.get(), lost.uncheckedAccepted(), () -> hasSshPort(member));
    }
    try {
      return LostHostRules.decide(look(lost.host(), member));
    } catch (RecoveryException e) {
      return new EtcdOnHost(EtcdOnHost.Etcd.MAY_RUN, e.found());
    }
  }

  private LostHostRules.Seen look(RemoteHost host, EtcdMember member) {
    Optional<String> directory = method.dataDirectory(host);
    return new LostHostRules.Seen(
        directory.map(path -> owner(host, path, member)).orElse(LostHostRules.Owner.NOT_FOUND),
        processes(host, directory, member),
        method.presence(host, member));
  }

  private static EtcdPresence processes(
      RemoteHost host, Optional<String> directory, EtcdMember member) {
    for (int look = 1; ; look++) {
      EtcdPresence seen =
          new PresenceDecision(member, EtcdProcesses.at(host, directory)).presence();
      if (seen.state() == EtcdPresence.State.STOPPED || look == LOOKS) {
        return seen;
      }
    }
  }

  private LostHostRules.Owner owner(RemoteHost host, String directory, EtcdMember member) {
    HostData data = EtcdInstance.dataIn(host, directory);
    if (data instanceof HostData.None) {
      return LostHostRules.Owner.NOBODY;
    }
    if (!(data instanceof HostData.Of of)) {
      boolean hasItsAddress = HostIdentity.of(host, List.of(member)).is(member);
      return hasItsAddress ? LostHostRules.Owner.MEMBER : LostHostRules.Owner.UNREADABLE;
    }
    if (members.stream()
        .filter(m -> MemberName.means(MemberName.given(member), m))
        .anyMatch(m -> m.id().equals(of.owner().memberId()))) {
      return LostHostRules.Owner.MEMBER;
    }
    return isOfOtherCluster(of.owner())
        ? LostHostRules.Owner.OTHER_CLUSTER
        : LostHostRules.Owner.OTHER_MEMBER;
  }

  private boolean isOfOtherCluster(WalHead data) {
    return method
        .dataDirectory(survivor)
        .map(directory -> EtcdInstance.dataIn(survivor, directory))
        .filter(
            own ->
                own instanceof HostData.Of of && !of.owner().clusterId().equals(data.clusterId()))
        .isPresent();
  }

  private boolean hasSshPort(EtcdMember member) {
    return PeerPorts.isOpenAtHostOf(member, SSH_PORT, survivor);
  }
}
