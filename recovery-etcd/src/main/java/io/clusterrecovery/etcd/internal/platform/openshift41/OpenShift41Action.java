package io.clusterrecovery.etcd.internal.platform.openshift41;

import static io.clusterrecovery.etcd.internal.platform.openshift41.OpenShift41Facts.ETCD_MANIFEST;

import io.clusterrecovery.etcd.internal.platform.openshift41.RestoreScriptOutput.Stage;
import java.util.ArrayList;
import java.util.List;

/** The actions of a restore with OpenShift 4.1's script, in the order in which they run. */
enum OpenShift41Action {
  /** Puts manifests back that only an earlier half run has, so that the script stops them all. */
  PUT_MANIFESTS_BACK,
  /** Takes the copy of the data in that is the only one. */
  TAKE_COPY_IN,
  /** Moves the script's folder of earlier runs aside. */
  ARCHIVE_ASSETS,
  /** Ends etcd's pod where no kubelet does. */
  END_ETCD,
  /** Brings the snapshot. */
  UPLOAD,
  /** Starts the script, if it was not started, and follows it to its end. */
  RUN_SCRIPT,
  /** Puts manifests and kubelet right where the script has not. */
  PUT_RIGHT,
  /** Moves what the script has left to where the run keeps its things. */
  KEEP;

  enum Script {
    /** It was not started, or was forgotten again. */
    NOT_STARTED,
    /** It runs. */
    RUNS,
    /** It has ended. */
    ENDED
  }

  /** A sound host never has this. */
  private static final String GENERATOR = "etcd-generate-certs.yaml";

  /**
   * {@return what is left, a pure function of what was seen}
   *
   * @param script what became of the run's own script
   * @param stage how far that has come
   */
  static List<OpenShift41Action> left(OpenShift41Facts facts, Script script, Stage stage) {
    if (facts.isComplete()) {
      return List.of();
    }
    if (isInPlace(facts, script, stage)) {
      List<OpenShift41Action> rest = new ArrayList<>();
      if (script == Script.RUNS) {
        rest.add(RUN_SCRIPT);
      } else if (stage != Stage.STARTING_KUBELET || isWrong(facts)) {
        rest.add(PUT_RIGHT);
      }
      rest.add(KEEP);
      return List.copyOf(rest);
    }
    return fromTheStart(facts, isRemoved(script, stage));
  }

  /** Whether the run's own script has begun to remove the data. */
  static boolean isRemoved(Script script, Stage stage) {
    return script == Script.ENDED && stage.compareTo(Stage.REMOVING_DATA) >= 0;
  }

  /** Whether the run's own script has put restored data in place, or is about to. */
  static boolean isInPlace(OpenShift41Facts facts, Script script, Stage stage) {
    boolean restored = script == Script.ENDED && stage.compareTo(Stage.STARTING_PODS) >= 0;
    return facts.isComplete() || script == Script.RUNS || restored;
  }

  private static boolean isWrong(OpenShift41Facts facts) {
    return !facts.lacking().isEmpty() || !facts.kubeletRuns();
  }

  /** The data directory may have half of the old data, or half of the restored data. */
  private static List<OpenShift41Action> fromTheStart(OpenShift41Facts facts, boolean removed) {
    List<OpenShift41Action> actions = new ArrayList<>();
    if (!toPutBack(facts).isEmpty()) {
      actions.add(PUT_MANIFESTS_BACK);
    }
    if (facts.hasCopy() && !facts.hasKept() && (removed || !facts.hasData())) {
      actions.add(TAKE_COPY_IN);
    }
    if (facts.hasAssets()) {
      actions.add(ARCHIVE_ASSETS);
    }
    if (facts.hasEtcdPod() && !facts.kubeletRuns()) {
      actions.add(END_ETCD);
    }
    actions.addAll(List.of(UPLOAD, RUN_SCRIPT, KEEP));
    return actions;
  }

  /**
   * {@return the manifests that only the script's folder has and that the host needs} Where etcd's
   * own is in place, no run was left half way, and leftovers are not started again.
   */
  static List<String> toPutBack(OpenShift41Facts facts) {
    if (facts.manifests().containsKey(ETCD_MANIFEST)) {
      return List.of();
    }
    return facts.leftovers().keySet().stream()
        .filter(name -> !facts.manifests().containsKey(name) && !name.equals(GENERATOR))
        .toList();
  }
}
