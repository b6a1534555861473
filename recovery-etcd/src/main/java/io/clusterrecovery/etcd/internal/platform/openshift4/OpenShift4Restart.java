package io.clusterrecovery.etcd.internal.platform.openshift4;

import io.clusterrecovery.Change;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.internal.platform.Actions;
import io.clusterrecovery.etcd.internal.platform.staticpod.PodGroup;
import io.clusterrecovery.internal.shared.host.RunFolder;
import java.util.List;
import java.util.function.Consumer;

/** Brings back what uses etcd, after the restored etcd was verified. */
public final class OpenShift4Restart {
  private final OpenShift4Host pods;

  private OpenShift4Restart(OpenShift4Host pods) {
    this.pods = pods;
  }

  public static Consumer<RunContext> prepare(RemoteHost host, RunContext run, Plan.Builder plan) {
    OpenShift4Restart restart =
        new OpenShift4Restart(new OpenShift4Host(host, RunFolder.of(run.runId())));
    Change change = PodGroup.usersBack(host, OpenShift4Files.MANIFESTS, OpenShift4Files.USERS);
    return Actions.of(change, restart::bringBack).addTo(plan);
  }

  /** The script's files there belong to the restored data; the old ones are for an undo. */
  private void bringBack(RunContext run) {
    pods.moves(OpenShift4Work.RESTORED_MANIFESTS).back(OpenShift4Files.USERS);
    List<String> others = OpenShift4Files.USERS.stream().filter(name -> !isThere(name)).toList();
    if (!others.isEmpty()) {
      pods.moves("manifests").back(others);
    }
    OpenShift4Files.USERS.stream()
        .filter(this::isThere)
        .forEach(name -> pods.await(name, OpenShift4Files.program(name), run));
  }

  private boolean isThere(String manifest) {
    return pods.host().read(OpenShift4Files.MANIFESTS + "/" + manifest).isPresent();
  }
}
