package io.clusterrecovery.etcd.internal.platform.staticpod;

import io.clusterrecovery.Change;
import io.clusterrecovery.Code;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.RunId;
import io.clusterrecovery.etcd.RestoreMethod.Undo;
import io.clusterrecovery.etcd.internal.caches.CacheHolder;
import io.clusterrecovery.etcd.internal.caches.CacheUndo;
import io.clusterrecovery.etcd.internal.host.StaticPodFiles;
import io.clusterrecovery.etcd.internal.host.SystemdUnit;
import io.clusterrecovery.etcd.internal.platform.DataUndo;
import io.clusterrecovery.etcd.internal.platform.RestoreCommand;
import java.util.ArrayList;
import java.util.List;

/**
 * Puts back what a restore has moved or copied on a host where the kubelet runs etcd: data, then
 * manifests, then the kubelet.
 */
public final class StaticPodUndo {
  private final DataUndo data;
  private final StaticPodHost pods;
  private final CacheUndo others;
  private final boolean starts;

  private StaticPodUndo(RemoteHost host, DataUndo data, StaticPodFiles files, CacheUndo others) {
    this.data = data;
    this.others = others;
    this.pods = new StaticPodHost(host, files);
    boolean stopped = data.ranBefore() && !SystemdUnit.of(host, "kubelet").running();
    this.starts = data.isMoved() || files.isAnyAside(host) || stopped;
  }

  public static Undo prepare(
      RemoteHost host, RunId undone, StaticPodFiles files, Plan.Builder plan) {
    String dataDir = files.etcd().flatMap(StaticPodRules::dataDir).orElse("/nonexistent");
    DataUndo data = DataUndo.of(host, dataDir, undone, plan);
    if (!data.facts().hasDataDir()) {
      plan.refuse(
          Code.ETCD_CONFIG_UNSUPPORTED,
          "The manifest of etcd on %s does not show where the data directory is."
              .formatted(host.name()),
          "Put the manifest back from %s or from a backup.".formatted(files.aside()));
    }
    data.refuseIfMixedUp(plan);
    List<CacheHolder> others =
        data.isRestored() ? new StaticPodCaches(host, files).holders(plan) : List.of();
    StaticPodUndo undo = new StaticPodUndo(host, data, files, new CacheUndo(data, others));
    undo.planned().forEach(plan::change);
    return new Undo(
        data.stage(),
        acting -> {
          RestoreCommand.end(host, undone);
          undo.carryOut(acting);
        });
  }

  private List<Change> planned() {
    List<Change> all = new ArrayList<>();
    if (data.isMoved()) {
      all.add(stop());
      all.addAll(data.planned());
    }
    if (starts) {
      all.add(start());
      all.addAll(others.planned());
    }
    return all;
  }

  private void carryOut(RunContext run) {
    if (data.isMoved()) {
      run.change(stop(), () -> stop(run));
    }
    long stopped = others.etcdIsStopped();
    data.carryOut(run);
    if (starts) {
      run.change(start(), this::putManifestsBack);
    }
    if (!others.users().isEmpty()) {
      others.carryOut(stopped, run);
    }
    data.dropAside();
  }

  private void stop(RunContext run) {
    pods.moveAside();
    pods.stop(run);
  }

  /** Nothing is awaited: without quorum neither etcd nor an API server gets ready. */
  private void putManifestsBack() {
    pods.moveAllBack();
    if (data.ranBefore()) {
      pods.startKubelet();
    }
  }

  private Change stop() {
    return data.change("stop", "stop kubelet and the control plane", "a cluster of one", "stopped");
  }

  private Change start() {
    return data.change(
        "start", "put the manifests and kubelet back", "aside, stopped", "as before the restore");
  }
}
