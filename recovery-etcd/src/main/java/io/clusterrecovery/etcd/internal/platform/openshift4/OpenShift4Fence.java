package io.clusterrecovery.etcd.internal.platform.openshift4;

import static io.clusterrecovery.internal.shared.HostCommands.runChecked;

import io.clusterrecovery.Change;
import io.clusterrecovery.Command;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.RestoreMethod;
import io.clusterrecovery.etcd.internal.host.EtcdProcesses;
import io.clusterrecovery.etcd.internal.host.RunFolder;
import io.clusterrecovery.etcd.internal.platform.DataDirectoryScripts;
import io.clusterrecovery.etcd.internal.platform.FenceRecord;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Keeps etcd of another master from running beside a restored one, and lets it go again.
 *
 * <p>From 4.18 on, only etcd is stopped, as {@code disable-etcd.sh} does it. Before, not every
 * release can raise revisions, so what has cached newer ones must not go on either.
 */
public final class OpenShift4Fence {
  private final OpenShift4Host pods;

  private OpenShift4Fence(RemoteHost host, String runFolder) {
    this.pods = new OpenShift4Host(host, runFolder);
  }

  /** Plans to stop etcd on a host, unless that was done. */
  public static Consumer<RunContext> prepare(
      RemoteHost host, RestoreMethod method, RunContext run, Plan.Builder plan) {
    String folder = RunFolder.of(run.runId());
    OpenShift4Facts facts = OpenShift4Facts.of(host, folder);
    OpenShift4Fence fence = new OpenShift4Fence(host, folder);
    List<String> manifests = manifests(facts);
    boolean there = manifests.stream().anyMatch(fence::mayRun);
    if (!there) {
      EtcdProcesses.refuseAny(host, method, plan);
      return nothing -> {};
    }
    Change change =
        Change.of(
            "fence/static-pods@" + host.name(),
            manifests.size() == 1
                ? "move etcd's manifest aside and stop etcd"
                : "move the manifests aside and stop the control plane",
            host.name(),
            "may run",
            "stopped, also after a reboot");
    plan.change(change);
    return acting -> acting.change(change, () -> fence.stop(manifests, acting));
  }

  /** Plans to let a fenced host go. */
  public static Consumer<RunContext> prepareLift(RemoteHost host, Plan.Builder plan) {
    Optional<String> folder = FenceRecord.runFolder(host);
    if (folder.isEmpty()) {
      return nothing -> {};
    }
    Change change = FenceRecord.lifting(host);
    plan.change(change);
    return acting -> acting.change(change, new OpenShift4Fence(host, folder.get())::lift);
  }

  private static List<String> manifests(OpenShift4Facts facts) {
    return facts.release().filter(OpenShift4Release::hasQuorumRestore).isPresent()
        ? List.of(OpenShift4Files.ETCD)
        : OpenShift4Files.CONTROL_PLANE;
  }

  private boolean mayRun(String manifest) {
    return pods.host().read(OpenShift4Files.MANIFESTS + "/" + manifest).isPresent()
        || !pods.container(manifest, OpenShift4Files.program(manifest)).isEmpty();
  }

  /** The kubelet goes on: it has other pods, and without manifests it starts none of these. */
  private void stop(List<String> manifests, RunContext run) {
    String record = pods.runFolder() + "/" + FenceRecord.NAME;
    pods.stop(manifests, record, run);
    if (DataDirectoryScripts.ranBefore(pods.host(), record)) {
      pods.startKubelet();
    }
  }

  private void lift() {
    pods.moves("manifests").back(OpenShift4Files.CONTROL_PLANE);
    String record = pods.runFolder() + "/" + FenceRecord.NAME;
    runChecked(
        pods.host(),
        "removing the record of the fence",
        Command.of("rm", "-f", "--", record).asRoot());
  }
}
