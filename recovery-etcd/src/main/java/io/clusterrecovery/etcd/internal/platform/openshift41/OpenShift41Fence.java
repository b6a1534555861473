package io.clusterrecovery.etcd.internal.platform.openshift41;

import static io.clusterrecovery.internal.shared.host.HostCommands.runChecked;
import static io.clusterrecovery.internal.shared.host.HostCommands.runScript;
import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Command;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Poll;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Wait;
import io.clusterrecovery.etcd.internal.host.ManifestMoves;
import io.clusterrecovery.etcd.internal.platform.Actions;
import io.clusterrecovery.etcd.internal.platform.FenceRecord;
import io.clusterrecovery.etcd.internal.platform.staticpod.PodGroup;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.internal.shared.host.RunFolder;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/**
 * Keeps a master's control plane from running. etcd 3.3 cannot bump revisions, so its clients stop
 * too.
 */
public final class OpenShift41Fence {
  private static final String STOP = HostScripts.load(OpenShift41Fence.class, "stop-pods.sh");
  private static final Duration STOP_LIMIT = Duration.ofMinutes(5);
  private static final List<String> MANIFESTS =
      List.of(
          OpenShift41Facts.ETCD_MANIFEST,
          "kube-apiserver-pod.yaml",
          "kube-controller-manager-pod.yaml",
          "kube-scheduler-pod.yaml");

  private OpenShift41Fence() {}

  /** Plans the fence, unless the host has it. */
  public static Consumer<RunContext> prepare(RemoteHost host, RunContext run, Plan.Builder plan) {
    boolean mayRun =
        MANIFESTS.stream()
                .anyMatch(name -> host.read(OpenShift41Facts.MANIFESTS + "/" + name).isPresent())
            || MemberRecoverScripts.runsEtcd(host);
    // An unfinished join leaves some manifests behind the earlier fence.
    String folder = FenceRecord.runFolder(host).orElse(RunFolder.of(run.runId()));
    return group(host, folder)
        .fencing("move the manifests aside and stop the control plane")
        .onlyIf(mayRun)
        .addTo(plan);
  }

  /** Plans to let a fenced host go. */
  public static Consumer<RunContext> prepareLift(RemoteHost host, Plan.Builder plan) {
    return FenceRecord.runFolder(host)
        .map(folder -> group(host, folder).unfencing())
        .orElse(Actions.NONE)
        .addTo(plan);
  }

  /** Lets etcd's clients start. etcd keeps the manifest with which it has joined. */
  static void liftAfterJoin(RemoteHost host, String runFolder) {
    runChecked(
        host,
        "removing the old manifest of etcd",
        Command.of("rm", "-f", "--", manifestsIn(runFolder) + "/" + OpenShift41Facts.ETCD_MANIFEST)
            .asRoot());
    group(host, runFolder).unfence();
  }

  static String manifestsIn(String runFolder) {
    return runFolder + "/fenced-manifests";
  }

  private static PodGroup group(RemoteHost host, String runFolder) {
    return new PodGroup(
        new ManifestMoves(host, OpenShift41Facts.MANIFESTS, manifestsIn(runFolder)),
        MANIFESTS,
        run -> stop(host, run));
  }

  private static void stop(RemoteHost host, RunContext run) {
    run.await(
        Wait.named("control plane stopped on " + labelOf(host), STOP_LIMIT),
        () ->
            runScript(host, "stopping the control plane", STOP).text().isEmpty()
                    && !MemberRecoverScripts.runsEtcd(host)
                ? Poll.done(true)
                : Poll.notYet("a pod or etcd still runs"));
  }
}
