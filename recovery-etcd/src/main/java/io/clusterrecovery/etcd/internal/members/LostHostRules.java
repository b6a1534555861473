package io.clusterrecovery.etcd.internal.members;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.etcd.EtcdPresence;
import io.clusterrecovery.etcd.MemberHealth.Data;
import io.clusterrecovery.etcd.internal.health.ServiceState.Supervision;
import io.clusterrecovery.etcd.internal.members.EtcdOnHost.Etcd;
import io.clusterrecovery.etcd.internal.status.MemberStatus;
import java.util.function.BooleanSupplier;

/** What the host of a member that is called lost shows of it: pure functions of what was seen. */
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
   * What a host shows.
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
   * {@return what a failed login shows} The reason for a silent host is left out, because it
   * differs from one plan to the next.
   *
   * @param accepted whether the caller's word counts where the SDK cannot log in
   * @param sshPortIsOpen tells a host that denies access from a login that failed before it began,
   *     for lack of a key
   */
  static EtcdOnHost withoutLogin(Refusal failure, boolean accepted, BooleanSupplier sshPortIsOpen) {
    boolean answers =
        switch (failure.code()) {
          case HOST_UNREACHABLE, JUMP_HOST_UNREACHABLE, HOST_KEY_CHANGED -> false;
          case HOST_ACCESS_DENIED -> sshPortIsOpen.getAsBoolean();
          default -> true;
        };
    if (answers) {
      return new EtcdOnHost(accepted ? Etcd.UNKNOWN : Etcd.NO_LOGIN, failure.found());
    }
    boolean other = failure.code() == Code.HOST_KEY_CHANGED;
    return new EtcdOnHost(Etcd.UNKNOWN, other ? "a machine with another host key answers" : "");
  }
}
