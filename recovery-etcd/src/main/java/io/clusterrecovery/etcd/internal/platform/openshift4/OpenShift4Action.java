package io.clusterrecovery.etcd.internal.platform.openshift4;

import io.clusterrecovery.etcd.internal.platform.openshift4.OpenShift4Pod.Kind;
import java.util.ArrayList;
import java.util.List;

/** The actions of a restore on OpenShift 4, in the order in which they run. */
enum OpenShift4Action {
  /** Gets etcd's image, which the script takes its tools from. */
  PULL,
  /** Lets the host make a backup of itself. */
  SAVE,
  /** Brings the caller's backup. */
  UPLOAD,
  /** Ends the control plane, and keeps it from starting. */
  STOP,
  /** Copies the data, with which etcd will go on. */
  COPY_DATA,
  /** Moves the data aside. */
  MOVE_DATA,
  /** Moves what would stop the script half way, or what it would delete. */
  TIDY,
  /** Runs the script, and follows it to its end. */
  RUN_SCRIPT,
  /** Starts the kubelet, which starts the script's pod. */
  START,
  /** Puts the usual pod in the place of the script's, which must not start a second time. */
  USUAL_POD;

  /**
   * The host's state.
   *
   * @param source what is restored
   * @param image whether etcd's image is there
   * @param saved whether this run has a whole backup there
   * @param moved whether this run has moved or copied the old data
   * @param data whether there is a database in the data directory
   * @param tidy whether there is nothing that the script would stumble over or delete
   * @param pod the pod that the kubelet has for etcd
   * @param kubelet whether the kubelet runs
   * @param scriptRuns whether this run's own script runs
   */
  record Seen(
      OpenShift4Source source,
      boolean image,
      boolean saved,
      boolean moved,
      boolean data,
      boolean tidy,
      Kind pod,
      boolean kubelet,
      boolean scriptRuns) {

    /** Whether what is in the data directory is this run's own, or about to be. */
    boolean inPlace() {
      return scriptRuns || (moved && (source.replacesData() ? pod != Kind.NONE : data));
    }
  }

  /** {@return what is left, a pure function of what was seen} */
  static List<OpenShift4Action> left(Seen seen) {
    if (seen.scriptRuns()) {
      return List.of(RUN_SCRIPT, START, USUAL_POD);
    }
    if (!seen.moved()) {
      return fromTheStart(seen);
    }
    return switch (seen.pod()) {
      case USUAL -> seen.kubelet() ? List.of() : List.of(START);
      case RESTORE -> withPodOfScript(seen);
      case NONE -> again(seen);
    };
  }

  private static List<OpenShift4Action> fromTheStart(Seen seen) {
    List<OpenShift4Action> actions = new ArrayList<>();
    if (!seen.image()) {
      actions.add(PULL);
    }
    if (!seen.saved() && seen.source().replacesData()) {
      actions.add(seen.source() == OpenShift4Source.BACKUP ? UPLOAD : SAVE);
    }
    actions.add(STOP);
    actions.add(seen.source().replacesData() ? MOVE_DATA : COPY_DATA);
    actions.addAll(scriptOf(seen));
    return actions;
  }

  /**
   * The pod of {@code quorum-restore.sh} may start as often as it likes while nobody else is a
   * member. That of {@code cluster-restore.sh} restores once: it moves restored data in by a
   * rename, and with data there it does not start etcd again.
   */
  private static List<OpenShift4Action> withPodOfScript(Seen seen) {
    if (!seen.source().replacesData()) {
      return List.of(START, USUAL_POD);
    }
    if (seen.data()) {
      return List.of(USUAL_POD);
    }
    return seen.kubelet() ? again(seen) : List.of(START, USUAL_POD);
  }

  private static List<OpenShift4Action> again(Seen seen) {
    List<OpenShift4Action> actions = new ArrayList<>(List.of(STOP));
    actions.addAll(scriptOf(seen));
    return actions;
  }

  private static List<OpenShift4Action> scriptOf(Seen seen) {
    return seen.source().replacesData() && !seen.tidy()
        ? List.of(TIDY, RUN_SCRIPT, START, USUAL_POD)
        : List.of(RUN_SCRIPT, START, USUAL_POD);
  }
}
