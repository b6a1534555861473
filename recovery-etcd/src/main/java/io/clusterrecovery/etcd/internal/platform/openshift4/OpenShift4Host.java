package io.clusterrecovery.etcd.internal.platform.openshift4;

import static io.clusterrecovery.internal.shared.host.HostCommands.runScript;
import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Poll;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Wait;
import io.clusterrecovery.etcd.internal.components.ComponentWatch;
import io.clusterrecovery.etcd.internal.host.ManifestMoves;
import io.clusterrecovery.etcd.internal.host.UnitState;
import io.clusterrecovery.etcd.internal.platform.staticpod.PodGroup;
import java.time.Duration;
import java.util.List;

/**
 * Stops and starts the control plane of a master.
 *
 * <p>The kubelet is stopped meanwhile. One that has not reached an API server since it started does
 * not end pods whose manifest is gone, and the release's scripts would wait for them without end.
 *
 * @param runFolder where the run keeps its things
 */
record OpenShift4Host(RemoteHost host, String runFolder) {
  private static final Duration STOP_LIMIT = Duration.ofMinutes(5);
  private static final Duration START_LIMIT = Duration.ofMinutes(10);
  private static final Duration PACE = Duration.ofMillis(300);

  PodGroup group(List<String> manifests) {
    return new PodGroup(moves("manifests"), manifests, run -> end(manifests, run));
  }

  /** Stops the kubelet and the pods of manifests; when it returns none is left or can come. */
  void end(List<String> manifests, RunContext run) {
    String[] spaces = manifests.stream().map(OpenShift4Files::namespace).toArray(String[]::new);
    run.await(
        Wait.named("control plane stopped on " + labelOf(host), STOP_LIMIT).every(PACE),
        () -> {
          String left =
              runScript(host, "stopping the control plane", OpenShift4HostScripts.END, spaces)
                  .text();
          return left.isEmpty()
              ? Poll.done(true)
              : Poll.notYet("containers still run: " + left.lines().count());
        });
  }

  /** Gives the kubelet the manifest of the newest revision, unless it has a usual one. */
  void placeUsualPod(OpenShift4Facts now) {
    if (now.podKind() != OpenShift4Pod.Kind.USUAL) {
      String newest = now.newestRevision() + "/" + OpenShift4Files.ETCD;
      runScript(
          host,
          "replacing etcd's manifest",
          OpenShift4HostScripts.PLACE,
          newest,
          OpenShift4Files.ETCD_MANIFEST);
    }
  }

  /** Whether the kubelet runs, or may run. */
  boolean kubeletRuns() {
    return UnitState.of(host, "kubelet").running();
  }

  void startKubelet() {
    PodGroup.startKubelet(host);
  }

  /** Waits until a container runs. */
  void await(String manifest, String container, RunContext run) {
    ComponentWatch.ofPrograms(host, container)
        .onlyExplaining()
        .await(
            run,
            Wait.named("container %s on %s".formatted(container, labelOf(host)), START_LIMIT)
                .every(PACE),
            () -> {
              String id = container(manifest, container);
              return id.isEmpty() ? Poll.notYet("it does not run") : Poll.done(id);
            });
  }

  /** {@return the id of a container that runs; empty if none does} */
  String container(String manifest, String container) {
    String space = OpenShift4Files.namespace(manifest);
    return runScript(host, "listing containers", OpenShift4HostScripts.RUNNING, space, container)
        .text()
        .lines()
        .findFirst()
        .orElse("");
  }

  /**
   * Where manifests wait.
   *
   * @param folder its name in the run's folder
   */
  ManifestMoves moves(String folder) {
    return new ManifestMoves(host, OpenShift4Files.MANIFESTS, runFolder + "/" + folder);
  }
}
