package io.clusterrecovery.etcd.internal.platform.openshift4;

import io.clusterrecovery.Plan;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.RestoreMethod;
import io.clusterrecovery.etcd.internal.host.EtcdProcesses;
import io.clusterrecovery.etcd.internal.platform.Actions;
import io.clusterrecovery.etcd.internal.platform.FenceRecord;
import io.clusterrecovery.etcd.internal.platform.staticpod.PodGroup;
import io.clusterrecovery.internal.shared.host.RunFolder;
import java.util.List;
import java.util.function.Consumer;

/**
 * Keeps etcd of another master from running beside a restored one, and lets it go again.
 *
 * <p>From 4.18 on, only etcd is stopped, as {@code disable-etcd.sh} does it. Before, not every
 * release can raise revisions, so what has cached newer ones must not go on either.
 */
public final class OpenShift4Fence {
  private OpenShift4Fence() {}

  /** Plans to stop etcd on a host, unless that was done. */
  public static Consumer<RunContext> prepare(
      RemoteHost host, RestoreMethod method, RunContext run, Plan.Builder plan) {
    String folder = RunFolder.of(run.runId());
    OpenShift4Facts facts = OpenShift4Facts.of(host, folder);
    OpenShift4Host pods = new OpenShift4Host(host, folder);
    List<String> manifests = manifests(facts);
    if (manifests.stream().noneMatch(manifest -> mayRun(pods, manifest))) {
      EtcdProcesses.refuseAny(host, method, plan);
      return nothing -> {};
    }
    String what =
        manifests.size() == 1
            ? "move etcd's manifest aside and stop etcd"
            : "move the manifests aside and stop the control plane";
    return pods.group(manifests).fencing(what).addTo(plan);
  }

  /** Plans to let a fenced host go. */
  public static Consumer<RunContext> prepareLift(RemoteHost host, Plan.Builder plan) {
    return FenceRecord.runFolder(host)
        .map(folder -> new OpenShift4Host(host, folder).group(OpenShift4Files.CONTROL_PLANE))
        .map(PodGroup::unfencing)
        .orElse(Actions.NONE)
        .addTo(plan);
  }

  private static List<String> manifests(OpenShift4Facts facts) {
    return facts.release().filter(OpenShift4Release::hasQuorumRestore).isPresent()
        ? List.of(OpenShift4Files.ETCD)
        : OpenShift4Files.CONTROL_PLANE;
  }

  private static boolean mayRun(OpenShift4Host pods, String manifest) {
    return pods.host().read(OpenShift4Files.MANIFESTS + "/" + manifest).isPresent()
        || !pods.container(manifest, OpenShift4Files.program(manifest)).isEmpty();
  }
}
