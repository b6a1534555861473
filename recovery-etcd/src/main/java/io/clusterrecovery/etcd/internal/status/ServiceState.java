package io.clusterrecovery.etcd.internal.status;

import io.clusterrecovery.etcd.Cause;
import io.clusterrecovery.etcd.HostCommand;
import io.clusterrecovery.etcd.internal.host.EtcdLog;
import java.util.List;
import java.util.Optional;

/**
 * The state that etcd's supervisor reports on one host.
 *
 * @param version etcd's version, as text that contains it, or the release of a platform with an
 *     {@link EtcdOperator}; empty if unknown
 * @param restarts how often the supervisor has started etcd again
 * @param controls how a person starts and stops etcd there
 * @param causes what the platform itself knows to be wrong there
 * @param arbiter whether the host only votes, so that the platform restores nothing there
 * @param bare whether a person has to install etcd before the host can join
 */
public record ServiceState(
    Supervision supervision,
    String version,
    int restarts,
    EtcdLog log,
    Controls controls,
    List<Cause> causes,
    boolean arbiter,
    boolean bare) {

  /** The state of a host on a platform that sets etcd up by itself. */
  public ServiceState(
      Supervision supervision,
      String version,
      int restarts,
      EtcdLog log,
      Controls controls,
      List<Cause> causes,
      boolean arbiter) {
    this(supervision, version, restarts, log, controls, causes, arbiter, false);
  }

  /** The state of a host that is no arbiter. */
  public ServiceState(
      Supervision supervision,
      String version,
      int restarts,
      EtcdLog log,
      Controls controls,
      List<Cause> causes) {
    this(supervision, version, restarts, log, controls, causes, false);
  }

  /** The state of a host on a platform without an {@link EtcdService}. */
  public static final ServiceState UNKNOWN =
      new ServiceState(Supervision.UNKNOWN, "", 0, EtcdLog.EMPTY, Controls.NONE, List.of());

  /** Whether something starts etcd. */
  public enum Supervision {
    NOT_INSTALLED,
    STOPPED,
    /** The supervisor starts etcd, or has given up after etcd failed. */
    STARTED,
    /** The supervisor itself has just started, so that older crashes say little. */
    STARTING,
    FENCED,
    UNKNOWN
  }

  /**
   * Commands for a person.
   *
   * @param start start etcd at once, also if the supervisor is pausing between two tries
   * @param stop keep an etcd that does not run from starting
   * @param log where etcd's log is read, as the end of a sentence
   * @param etcdctl the path of that program
   */
  public record Controls(
      List<HostCommand> start, List<HostCommand> stop, String log, String etcdctl) {
    public static final Controls NONE =
        new Controls(List.of(), List.of(), "on its host", "etcdctl");
  }

  /** {@return the restarts and the last fatal line, as evidence; empty if etcd has not crashed} */
  public Optional<String> crash() {
    return log.fatal()
        .map(line ->
            "\"%s\"%s"
                .formatted(line.message(), restarts > 1 ? ", " + restarts + " restarts" : ""));
  }
}
