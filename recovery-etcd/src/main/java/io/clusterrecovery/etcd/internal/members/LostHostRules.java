package io.clusterrecovery.etcd.internal.members;

import io.clusterrecovery.Master;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.EtcdPresence;
import io.clusterrecovery.etcd.MemberHealth.Data;
import io.clusterrecovery.etcd.internal.Urls;
import io.clusterrecovery.etcd.internal.members.EtcdOnHost.Etcd;
import io.clusterrecovery.etcd.internal.status.MemberStatus;
import io.clusterrecovery.etcd.internal.status.ServiceState.Supervision;
import io.clusterrecovery.internal.shared.host.FailedObservation;
import io.clusterrecovery.internal.shared.net.IpAddresses;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Judges a member that is called lost by the state of its host: pure functions of what was seen.
 *
 * <p>The member's id in etcd's log shows whose data it is. If the log is damaged, the host must
 * have the member's address. A stopped member on a read-only disk cannot be fenced, so the person
 * is told to switch it off. OpenSSH 9.8 and later locks a machine out after a few failed logins,
 * which counts as a server that does not let the SDK in.
 */
final class LostHostRules {

  private LostHostRules() {}

  /** Whose data is in etcd's data directory. */
  enum Owner {
    /** The log names this member; or it is damaged, and the host has the member's address. */
    MEMBER,
    /** Another member, which may be of this cluster. */
    OTHER_MEMBER,
    OTHER_CLUSTER,
    /** The log is damaged, and the host does not have the member's address. */
    UNREADABLE,
    /** The directory is empty. */
    NOBODY,
    /** The method knows no data directory there. */
    NOT_FOUND
  }

  /**
   * The state of a host.
   *
   * @param processes whether a process has the member's log or ports open
   * @param supervised whether it runs or is about to be started, as the method says
   */
  record Seen(Owner owner, EtcdPresence processes, EtcdPresence supervised) {}

  static EtcdOnHost decide(Seen seen) {
    boolean stopped = seen.supervised().state() == EtcdPresence.State.STOPPED;
    // A lost member that is started and has no process counts as crashed, so a restore fences it.
    MemberStatus status =
        MemberStatus.of(
            seen.processes().state(),
            stopped ? Supervision.STOPPED : Supervision.STARTED,
            !stopped,
            Data.UNKNOWN);
    EtcdOnHost shown = EtcdOnHost.of(status, seen.processes().seen());
    if (shown.mayRun()) {
      return shown;
    }
    return switch (seen.owner()) {
      case MEMBER -> shown;
      case OTHER_MEMBER -> new EtcdOnHost(Etcd.MAY_RUN, "the host has another member's data");
      case UNREADABLE -> new EtcdOnHost(Etcd.MAY_RUN, "the host has data of an unknown member");
      case OTHER_CLUSTER -> new EtcdOnHost(Etcd.NOT_THERE, "the host has another cluster's data");
      case NOBODY -> new EtcdOnHost(Etcd.NOT_THERE, "the host has no etcd data");
      case NOT_FOUND ->
          stopped
              ? new EtcdOnHost(Etcd.NOT_THERE, "etcd is not set up on the host")
              : new EtcdOnHost(Etcd.MAY_RUN, seen.supervised().seen());
    };
  }

  /**
   * {@return what a failed login shows}
   *
   * @param accepted whether the caller's word counts where the SDK cannot log in
   * @param sshPortIsOpen as the survivor sees it
   */
  static EtcdOnHost withoutLogin(
      FailedObservation failure, boolean accepted, BooleanSupplier sshPortIsOpen) {
    return EtcdOnHost.failed(
        !accepted && failure.isOn(sshPortIsOpen) ? Etcd.NO_LOGIN : Etcd.UNKNOWN, failure);
  }

  /**
   * {@return where the survivor tries the SSH port of a member's host} A DNS name is the last
   * choice, because it may lead to the successor already. The survivor's own address shows nothing
   * of another host.
   *
   * @param given the member's host, if the caller has named it
   */
  static List<String> addresses(EtcdMember member, Optional<Master> given, URI survivorUrl) {
    List<String> peers = member.peerUrls().stream().map(Urls::host).toList();
    Stream<String> clients =
        member.clientUrls().stream()
            .map(Urls::host)
            .filter(host -> !IpAddresses.isOfEveryHost(host));
    List<String> literal =
        Stream.concat(peers.stream(), clients).filter(Master::isIpAddress).distinct().toList();
    return given
        .map(master -> List.of(master.address()))
        .orElse(literal.isEmpty() ? peers : literal)
        .stream()
        .filter(address -> !address.equals(Urls.host(survivorUrl)))
        .toList();
  }
}
