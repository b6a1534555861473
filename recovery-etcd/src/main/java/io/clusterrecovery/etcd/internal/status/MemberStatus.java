package io.clusterrecovery.etcd.internal.status;

import io.clusterrecovery.etcd.EtcdPresence;
import io.clusterrecovery.etcd.MemberHealth.Data;
import io.clusterrecovery.etcd.MemberHealth.Host;
import io.clusterrecovery.etcd.internal.status.ServiceState.Supervision;

/** The state of a member's host, process and data: a pure function of what was seen. */
public record MemberStatus(Host host, ProcessState process, Data data) {

  /** {@return the status on a host where the SDK could not run commands} */
  public static MemberStatus unseen(Host host) {
    return new MemberStatus(host, ProcessState.UNKNOWN, Data.UNKNOWN);
  }

  /** {@return the status of a member whose etcd has answered} */
  public static MemberStatus of(LiveAnswer live, Data data) {
    return new MemberStatus(
        Host.ANSWERS, live.quorum() ? ProcessState.SERVES : ProcessState.ANSWERS, data);
  }

  /**
   * {@return the status that a member's host shows} A process outweighs the supervisor's word.
   *
   * @param processes whether a process of the member was found
   * @param crashed whether its last start is known to have failed
   */
  public static MemberStatus of(
      EtcdPresence.State processes, Supervision supervision, boolean crashed, Data data) {
    ProcessState process =
        switch (processes) {
          case RUNS -> ProcessState.RUNS;
          case MAY_RUN -> ProcessState.UNKNOWN;
          case STOPPED -> withoutProcess(supervision, crashed, data);
        };
    return new MemberStatus(Host.ANSWERS, process, data);
  }

  /** An etcd that is just starting has not crashed yet, and has no log open either. */
  private static ProcessState withoutProcess(Supervision supervision, boolean crashed, Data data) {
    return switch (supervision) {
      case NOT_INSTALLED -> ProcessState.NOT_INSTALLED;
      case STOPPED -> ProcessState.STOPPED;
      case FENCED -> ProcessState.FENCED;
      case STARTED -> crashed || data.isBroken() ? ProcessState.CRASHES : ProcessState.STARTING;
      case STARTING -> crashed && data.isBroken() ? ProcessState.CRASHES : ProcessState.STARTING;
      case UNKNOWN -> ProcessState.UNKNOWN;
    };
  }
}
