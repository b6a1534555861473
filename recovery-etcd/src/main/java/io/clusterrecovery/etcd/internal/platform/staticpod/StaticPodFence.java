package io.clusterrecovery.etcd.internal.platform.staticpod;

import static io.clusterrecovery.internal.shared.HostCommands.runChecked;

import io.clusterrecovery.Change;
import io.clusterrecovery.Command;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.internal.host.StaticPodFiles;
import io.clusterrecovery.etcd.internal.platform.DataDirectoryScripts;
import io.clusterrecovery.etcd.internal.platform.FenceRecord;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Keeps the control plane of another host from running beside a restored etcd. */
public final class StaticPodFence {
  private final RemoteHost host;
  private final StaticPodFiles files;
  private final StaticPodHost pods;
  private final String record;

  public StaticPodFence(RemoteHost host, StaticPodFiles files) {
    this.host = host;
    this.files = files;
    this.pods = new StaticPodHost(host, files);
    this.record = files.aside().replaceFirst("[^/]*$", FenceRecord.NAME);
  }

  /** {@return the manifests of a fenced host, from where that run has moved them} */
  public static Optional<StaticPodFiles> fenced(RemoteHost host) {
    return FenceRecord.runFolder(host).map(run -> StaticPodFiles.of(host, run));
  }

  /** Lets the control plane of a fenced host start again. */
  public static Consumer<RunContext> prepareLift(RemoteHost host, Plan.Builder plan) {
    Optional<StaticPodFiles> fenced = fenced(host);
    if (fenced.isEmpty()) {
      return nothing -> {};
    }
    StaticPodFence fence = new StaticPodFence(host, fenced.get());
    Change change = FenceRecord.lifting(host);
    plan.change(change);
    return acting -> acting.change(change, fence::lift);
  }

  public Consumer<RunContext> prepare(Plan.Builder plan) {
    if (!mayRun()) {
      return nothing -> {};
    }
    Change change =
        Change.of(
            "fence/static-pods@" + host.name(),
            "move the manifests aside and stop the control plane",
            host.name(),
            "may run",
            "stopped, also after a reboot");
    plan.change(change);
    return run -> run.change(change, () -> fence(run));
  }

  private boolean mayRun() {
    return Stream.concat(Stream.of(StaticPodFiles.ETCD), StaticPodFiles.USERS.stream())
            .anyMatch(name -> host.read(files.folder() + "/" + name).isPresent())
        || !StaticPodProcesses.on(host).of(files).isEmpty();
  }

  /** The kubelet runs on: it has other pods, and without manifests it starts none of these. */
  void fence(RunContext run) {
    runChecked(
        host, "recording the kubelet's state", DataDirectoryScripts.noteUnit("kubelet", record));
    pods.moveAside();
    pods.stop(run);
    if (DataDirectoryScripts.ranBefore(host, record)) {
      pods.startKubelet();
    }
  }

  void lift() {
    pods.moveAllBack();
    runChecked(
        host, "removing the record of the fence", Command.of("rm", "-f", "--", record).asRoot());
  }
}
