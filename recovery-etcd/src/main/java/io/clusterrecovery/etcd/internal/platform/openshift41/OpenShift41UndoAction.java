package io.clusterrecovery.etcd.internal.platform.openshift41;

import io.clusterrecovery.etcd.RestoreMethod.Undo;
import io.clusterrecovery.etcd.internal.platform.openshift41.OpenShift41Action.Script;
import io.clusterrecovery.etcd.internal.platform.openshift41.RestoreScriptOutput.Copy;
import java.util.ArrayList;
import java.util.List;

/** The actions that roll back a restore with OpenShift 4.1's script, in their order. */
enum OpenShift41UndoAction {
  /** Ends the script. */
  KILL_SCRIPT,
  /** Stops kubelet and all containers, and keeps them from starting. */
  STOP,
  /** Moves what was restored aside. */
  MOVE_OUT,
  /** Moves the old data back. */
  MOVE_BACK,
  /** Puts manifests and kubelet back. */
  START;

  /**
   * {@return what is left, a pure function of what was seen} While the script runs, all of it may
   * be; it is decided again when that has ended.
   *
   * @param ranBefore whether the kubelet ran before the script
   */
  static List<OpenShift41UndoAction> left(
      OpenShift41Facts facts, RestoreScriptJob.Seen script, boolean ranBefore) {
    if (script.state() == Script.RUNS) {
      return List.of(values());
    }
    List<OpenShift41UndoAction> actions = new ArrayList<>();
    if (isOldDataMoved(facts, script)) {
      actions.add(STOP);
      if (facts.hasData()) {
        actions.add(MOVE_OUT);
      }
      actions.add(MOVE_BACK);
    }
    if (!actions.isEmpty() || isHalfWay(facts, ranBefore)) {
      actions.add(START);
    }
    return List.copyOf(actions);
  }

  /** The progress of the restore; nobody has relied yet on what a script that runs has restored. */
  static Undo.Stage stage(OpenShift41Facts facts, RestoreScriptJob.Seen script) {
    if (script.state() == Script.RUNS) {
      return Undo.Stage.MOVED_ASIDE;
    }
    if (!isOldDataMoved(facts, script)) {
      return Undo.Stage.NOT_MOVED;
    }
    return facts.hasData() ? Undo.Stage.RESTORED : Undo.Stage.MOVED_ASIDE;
  }

  /**
   * Whether the data of before is known to be elsewhere, or is known not to have been. A copy that
   * the script was about to make says nothing: the data is removed after it is whole.
   */
  private static boolean isOldDataMoved(OpenShift41Facts facts, RestoreScriptJob.Seen script) {
    boolean removed = OpenShift41Action.isRemoved(script.state(), script.stage());
    boolean copied = facts.hasCopy() || script.output().copy() == Copy.NOTHING_THERE;
    return facts.hasKept() || facts.hadNone() || (removed && copied);
  }

  private static boolean isHalfWay(OpenShift41Facts facts, boolean ranBefore) {
    return facts.hasManifestsAside()
        || !toPutBack(facts).isEmpty()
        || (ranBefore && !facts.kubeletRuns());
  }

  /** The manifests that the script's folder has and that the host had before. */
  static List<String> toPutBack(OpenShift41Facts facts) {
    List<String> lacking =
        facts.leftovers().keySet().stream().filter(facts.lacking()::contains).toList();
    return lacking.isEmpty() ? OpenShift41Action.toPutBack(facts) : lacking;
  }
}
