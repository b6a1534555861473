package io.clusterrecovery.etcd.internal.platform.staticpod;

import static io.clusterrecovery.internal.shared.host.HostCommands.runChecked;
import static io.clusterrecovery.internal.shared.host.HostCommands.runScript;

import io.clusterrecovery.Change;
import io.clusterrecovery.Command;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.internal.host.ManifestMoves;
import io.clusterrecovery.etcd.internal.host.SystemdUnit;
import io.clusterrecovery.etcd.internal.host.UnitState;
import io.clusterrecovery.etcd.internal.platform.Actions;
import io.clusterrecovery.etcd.internal.platform.DataDirectoryScripts;
import io.clusterrecovery.etcd.internal.platform.DataUndo;
import io.clusterrecovery.etcd.internal.platform.EtcdRuntime.Downtime;
import io.clusterrecovery.etcd.internal.platform.FenceRecord;
import java.util.List;
import java.util.function.Consumer;

/**
 * Static pods that are stopped and started together, with kubeadm and on OpenShift.
 *
 * <p>The kubelet is stopped meanwhile. One that has not reached an API server since it started does
 * not end pods whose manifest is gone; and one that has looked at a manifest a moment ago may start
 * its container when its data is already being moved.
 *
 * @param manifests their file names
 * @param end stops the kubelet and the pods; when it returns none is left or can come
 */
public record PodGroup(ManifestMoves moves, List<String> manifests, Consumer<RunContext> end) {
  /** Notes the kubelet's state in a file, moves the manifests aside, and ends the pods. */
  public void stop(String noted, RunContext run) {
    noteKubelet(noted);
    moves.aside(manifests);
    end.accept(run);
  }

  void noteKubelet(String file) {
    runChecked(
        host(), "recording the kubelet's state", DataDirectoryScripts.noteUnit("kubelet", file));
  }

  public static void startKubelet(RemoteHost host) {
    runChecked(host, "starting the kubelet", SystemdUnit.start("kubelet"));
  }

  /** {@return the fence, with these words in the plan} */
  public Actions fencing(String what) {
    String host = host().name();
    return Actions.of(
        Change.of(
            "fence/static-pods@" + host, what, host, "may run", "stopped, also after a reboot"),
        this::fence);
  }

  /** The kubelet runs on: it has other pods, and without manifests it starts none of these. */
  void fence(RunContext run) {
    stop(record(), run);
    if (DataDirectoryScripts.ranBefore(host(), record())) {
      startKubelet(host());
    }
  }

  public Actions unfencing() {
    String host = host().name();
    return Actions.of(
        Change.of(
            "unfence/static-pods@" + host,
            "move the manifests back",
            host,
            "aside",
            "as they were before"),
        run -> unfence());
  }

  public void unfence() {
    moves.back(manifests);
    runChecked(
        host(),
        "removing the record of the fence",
        Command.of("rm", "-f", "--", record()).asRoot());
  }

  /** {@return how a person ends the fence} */
  public String describeUnfence() {
    return "move the files in %s to %s, delete %s"
        .formatted(moves.aside(), moves.folder(), record());
  }

  /** {@return the change that starts etcd's clients again after a restore} */
  public static Change usersBack(RemoteHost host, String folder, List<String> users) {
    return Change.of(
            "restart/manifests-back@" + host.name(),
            "move the other manifests back",
            host.name(),
            "aside",
            folder + ": " + String.join(", ", users))
        .withoutUndo();
  }

  /** {@return the lines with one of these phrases that a container has logged} */
  public static List<String> logged(RemoteHost host, String container, List<String> phrases) {
    return runScript(
            host,
            "reading etcd's log",
            StaticPodScripts.LOGGED,
            container,
            String.join("\n", phrases))
        .out()
        .lines()
        .toList();
  }

  /**
   * {@return the stop and the start of a rollback} The start awaits nothing: without quorum neither
   * etcd nor an API server gets ready.
   *
   * @param aside whether the restore has moved manifests
   */
  public Downtime forUndo(DataUndo data, boolean aside) {
    boolean stopped = data.ranBefore() && !UnitState.of(host(), "kubelet").running();
    Actions stop =
        Actions.of(
            data.change(
                "stop", "stop kubelet and the control plane", "a cluster of one", "stopped"),
            run -> stop(data.paths().unitState(), run));
    Actions start =
        Actions.of(
            data.change(
                "start",
                "put the manifests and kubelet back",
                "aside, stopped",
                "as before the restore"),
            run -> {
              moves.back(manifests);
              if (data.ranBefore()) {
                startKubelet(host());
              }
            });
    return new Downtime(
        stop.onlyIf(data.isMoved()), start.onlyIf(data.isMoved() || aside || stopped));
  }

  /** {@return the file, beside the folder of moved manifests, that marks a fence} */
  String record() {
    return moves.aside().replaceFirst("[^/]*$", FenceRecord.NAME);
  }

  private RemoteHost host() {
    return moves.host();
  }
}
