package io.clusterrecovery.etcd.internal.members;

import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.EtcdPresence;
import io.clusterrecovery.etcd.RestoreMethod;
import io.clusterrecovery.etcd.internal.MemberName;
import io.clusterrecovery.etcd.internal.history.PastRestore;
import io.clusterrecovery.etcd.internal.host.EtcdProcesses;
import io.clusterrecovery.etcd.internal.host.HostData;
import io.clusterrecovery.etcd.internal.host.HostIdentity;
import io.clusterrecovery.etcd.internal.host.PresenceDecision;
import io.clusterrecovery.etcd.internal.setup.EtcdInstance;
import io.clusterrecovery.etcd.internal.storage.WalHead;
import io.clusterrecovery.internal.shared.host.FailedObservation;
import io.clusterrecovery.internal.shared.host.HostLogin;
import io.clusterrecovery.internal.shared.host.PortProbe;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Looks at the host of a member that the caller calls lost. Changes nothing.
 *
 * @param members all members; a former one can have the name of today's
 * @param clusterId finds the id of their cluster
 */
record LostHostObserver(
    RestoreMethod method,
    RemoteHost survivor,
    List<EtcdMember> members,
    Supplier<Optional<String>> clusterId) {
  /** An etcd that crashes has its log and its ports open for a moment at each start. */
  private static final int LOOKS = 3;

  /**
   * Logs in, while the survivor tries the host's SSH port. Fails if the survivor cannot, and its
   * answer is needed.
   *
   * @param addresses those of the host in the cluster's network
   */
  EtcdOnHost observe(
      LostHost lost, EtcdMember member, List<String> addresses, AnswerPatience patience) {
    CompletableFuture<Boolean> port =
        Concurrently.start(() -> hasSshPort(lost, addresses, patience));
    BooleanSupplier isOpen = () -> Concurrently.join(port);
    Optional<FailedObservation> failure =
        patience.ask(
            () -> HostLogin.attempt(lost.host(), LostHost.LOGIN_LIMIT, isOpen),
            Optional.of(FailedObservation.underWay()));
    if (failure.isPresent()) {
      EtcdOnHost shown =
          LostHostRules.withoutLogin(failure.get(), lost.uncheckedAccepted(), isOpen);
      // A short look does not wait for any host that is off, so that is no reason to show.
      return patience != AnswerPatience.FULL && failure.get().equals(FailedObservation.underWay())
          ? shown.steady()
          : shown;
    }
    try {
      return LostHostRules.decide(look(lost.host(), member));
    } catch (RecoveryException e) {
      return EtcdOnHost.failed(EtcdOnHost.Etcd.MAY_RUN, FailedObservation.of(e));
    }
  }

  /** {@return an earlier look, with the survivor's view if that look has not reached the host} */
  EtcdOnHost complete(
      EtcdOnHost seen, LostHost lost, List<String> addresses, AnswerPatience patience) {
    return seen.isReached()
        ? seen
        : seen.failure()
            .map(failure ->
                LostHostRules.withoutLogin(
                    failure, lost.uncheckedAccepted(), () -> hasSshPort(lost, addresses, patience)))
            .orElse(seen);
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
    return clusterId.get().filter(own -> !own.equals(of.owner().clusterId())).isPresent()
            || isBeyondRestore(host, of.owner(), member)
        ? LostHostRules.Owner.OTHER_CLUSTER
        : LostHostRules.Owner.OTHER_MEMBER;
  }

  /**
   * {@return whether a restore lies between the data and the member} That keeps the cluster's id.
   * It has either made the data and dropped the member, or has dropped the data's member.
   */
  private boolean isBeyondRestore(RemoteHost host, WalHead data, EtcdMember member) {
    return PastRestore.readAll(host).stream()
            .anyMatch(past -> past.mayHaveMade(data) && past.superseded().contains(member.id()))
        || PastRestore.readAll(survivor).stream()
            .map(PastRestore::superseded)
            .anyMatch(ids -> ids.contains(data.memberId()) && !ids.contains(member.id()));
  }

  private boolean hasSshPort(LostHost lost, List<String> addresses, AnswerPatience patience) {
    return !lost.uncheckedAccepted()
        && PortProbe.findsSsh(
            survivor, lost.host(), addresses, patience.silence(PortProbe.SILENCE));
  }
}
