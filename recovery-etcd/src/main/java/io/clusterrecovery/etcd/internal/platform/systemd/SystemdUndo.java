package io.clusterrecovery.etcd.internal.platform.systemd;

import io.clusterrecovery.Change;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.RunId;
import io.clusterrecovery.etcd.RestoreMethod.Undo;
import io.clusterrecovery.etcd.internal.caches.CacheUndo;
import io.clusterrecovery.etcd.internal.host.SystemdStop;
import io.clusterrecovery.etcd.internal.platform.DataUndo;
import io.clusterrecovery.etcd.internal.platform.RestoreCommand;
import io.clusterrecovery.etcd.internal.setup.EtcdUnit;
import java.util.ArrayList;
import java.util.List;

/** Puts back what a restore has moved on a host where systemd runs etcd. */
public final class SystemdUndo {
  private final String unit;
  private final CacheUndo users;
  private final RemoteHost host;
  private final DataUndo data;
  private final boolean starts;

  /**
   * @param stopped whether the unit is stopped now
   */
  private SystemdUndo(
      String unit, CacheUndo users, RemoteHost host, DataUndo data, boolean stopped) {
    this.unit = unit;
    this.users = users;
    this.host = host;
    this.data = data;
    this.starts = data.isRestored() || (stopped && data.ranBefore());
  }

  public static Undo prepare(
      String unit, SystemdCaches caches, RemoteHost host, RunId undone, Plan.Builder plan) {
    EtcdUnit seen = EtcdUnit.of(host, unit);
    String dataDir = seen.dataDirectory().orElse("/nonexistent");
    DataUndo data = DataUndo.of(host, dataDir, undone, plan);
    data.refuseIfMixedUp(plan);
    Plan.Builder refusing = data.isRestored() ? plan : Plan.of("what cannot have read it", unit);
    CacheUndo users = new CacheUndo(data, caches.holders(false, refusing));
    SystemdUndo undo = new SystemdUndo(unit, users, host, data, !seen.unit().running());
    if (undo.starts) {
      UnloadedEdit.refusal(host, seen).ifPresent(plan::refuse);
    }
    undo.planned().forEach(plan::change);
    return new Undo(
        data.stage(),
        acting -> {
          RestoreCommand.end(host, undone);
          new ForcedEtcd(host).end(acting);
          undo.carryOut(acting);
        });
  }

  private List<Change> planned() {
    List<Change> all = new ArrayList<>();
    if (data.isRestored()) {
      all.add(stop());
    }
    all.addAll(data.planned());
    if (starts) {
      all.add(start());
      all.addAll(users.planned());
    }
    return all;
  }

  private void carryOut(RunContext run) {
    if (data.isRestored()) {
      run.change(stop(), () -> SystemdStop.andAwait(unit, host, run));
    }
    long stopped = users.etcdIsStopped();
    data.carryOut(run);
    UnitStartBlock startBlock = new UnitStartBlock(host, unit);
    startBlock.lift();
    if (starts) {
      run.change(start(), startBlock::start);
      users.carryOut(stopped, run);
    }
    data.dropAside();
  }

  private Change stop() {
    return data.change("stop", "stop " + unit, "a cluster of one", "stopped");
  }

  private Change start() {
    return data.change("start", "start " + unit, "stopped", "as it was before the restore");
  }
}
