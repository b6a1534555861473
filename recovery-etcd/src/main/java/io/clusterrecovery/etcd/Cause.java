package io.clusterrecovery.etcd;

import io.clusterrecovery.Printable;
import io.clusterrecovery.etcd.internal.diagnosis.CauseTraits;
import java.util.List;

/**
 * A cause of an outage that no restore cures.
 *
 * @param host where it was found
 * @param evidence what was seen, as a sentence
 * @param cure what a person does about it, as a sentence
 * @param commands the cure as commands, if it has any
 */
public record Cause(
    Kind kind, String host, String evidence, String cure, List<HostCommand> commands) {

  /** Copies the list. */
  public Cause {
    commands = List.copyOf(commands);
  }

  /** The kinds of causes. */
  public enum Kind {
    /** The SDK cannot look at a host that is on. */
    NO_ACCESS,
    /** The cluster has a member that the description lacks. */
    UNDESCRIBED_MEMBER,
    /** A run of this SDK has not finished. */
    UNFINISHED_RUN,
    /** The clocks of the hosts differ. */
    CLOCK_SKEW,
    /** The file system of etcd's data is full or read-only. */
    DISK_FULL,
    /** A certificate in use has expired. */
    CERTIFICATE_EXPIRED,
    /** A repair by hand has left a flag, a copy or an edit. */
    LEFTOVER,
    /** The container runtime does not run. */
    RUNTIME_DOWN,
    /** The kubelet refuses to run with swap. */
    SWAP,
    /** The kubelet does not run. */
    KUBELET_DOWN,
    /** Another program listens on a port of etcd. */
    PORT_TAKEN,
    /** A member runs, and another one does not reach its peer port. */
    PEER_PORT_BLOCKED,

    /** etcd's alarm NOSPACE is active. */
    NOSPACE,
    /** etcd logs slow writes to its disk. */
    SLOW_DISK,
    /** An API server is not ready. */
    API_DOWN,
    /** The address that nodes and users have for the API does not answer. */
    DEAD_ENDPOINT,
    /** An admission webhook fails closed, and nothing serves it. */
    BLOCKING_WEBHOOK,
    /** A member and its peers do not accept each other's certificates. */
    PEER_REJECTED,
    /** etcd has elected a leader again and again in the last minutes. */
    UNSTABLE_LEADER,
    /** etcd fails for a reason outside its data, such as a wrong setting. */
    ETCD_DOWN,
    /** Another part of the control plane fails, or cannot be proven; see its {@code Link}. */
    BROKEN_LINK,
    /** A part of the control plane is starting. */
    STARTING,
    /** An API server's cache does not follow etcd. */
    STALE_CACHE,
    /** etcd lists a member at a peer URL where that member does not listen. */
    WRONG_PEER_URL,
    /** Serving members have different member lists, leaders or revisions. */
    MEMBERS_DIFFER,
    /** The masters differ in an authority, a key or a setting that they must share. */
    MASTERS_DIFFER,
    /** Kubernetes or an operator of OpenShift reports a fault of the control plane. */
    REPORTED_FAULT,
    /** A host lacks a part of a whole master, as after a failed join or a reset. */
    HALF_MADE,
    /** A disk for etcd's data is not mounted, and may have the newest data. */
    NOT_MOUNTED,
    /** A host lacks the IP address at which etcd lists its member. */
    NEW_ADDRESS;

    /**
     * {@return whether kubelets that wait for certificates can be readmitted before this is cured}
     */
    public boolean allowsReadmission() {
      return CauseTraits.of(this).readmission() == CauseTraits.Readmission.POSSIBLE;
    }
  }

  @Override
  public String toString() {
    return Printable.line(host + ": " + evidence);
  }
}
