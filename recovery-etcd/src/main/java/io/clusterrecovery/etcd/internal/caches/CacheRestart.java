package io.clusterrecovery.etcd.internal.caches;

import io.clusterrecovery.Change;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.internal.components.ComponentWatch;
import io.clusterrecovery.etcd.internal.host.SystemdRestart;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;

/** Starts anew what caches etcd's content on a host, one after the other, and proves it. */
public final class CacheRestart {
  private final RemoteHost host;
  private final List<CacheHolder> holders;

  public CacheRestart(RemoteHost host, List<CacheHolder> holders) {
    this.host = host;
    this.holders = holders;
  }

  /**
   * Adds the restarts to a plan.
   *
   * @param etcdStart tells when the restored etcd was started, in ticks as {@link CachingProcesses}
   *     has them; 0 where older caches do no harm
   */
  public Consumer<RunContext> prepare(ToLongFunction<RemoteHost> etcdStart, Plan.Builder plan) {
    holders.forEach(holder -> plan.change(change(holder)));
    return run -> carryOut(etcdStart.applyAsLong(host), run);
  }

  private void carryOut(long etcdStart, RunContext run) {
    CachingProcesses before = CachingProcesses.on(host);
    for (CacheHolder holder : holders) {
      run.change(change(holder), () -> restart(holder, before, run));
    }
    new CacheProof(host, holders).await(etcdStart, before.now(), true, run);
  }

  private void restart(CacheHolder holder, CachingProcesses before, RunContext run) {
    if (holder.isPod()) {
      endPod(holder, before);
    } else {
      String unit = holder.keeper().name();
      ComponentWatch.ofPrograms(host, unit)
          .during(() -> {
            new SystemdRestart(host).restart(unit, run);
            return true;
          });
    }
  }

  /** The kubelet starts a container again whose process has ended, and its pod stays as it is. */
  private void endPod(CacheHolder pod, CachingProcesses before) {
    CachingProcesses.end(host, before.all().stream().filter(pod::holds).toList());
  }

  /** Starts one anew without waiting for it. */
  void restartAtOnce(CacheHolder holder) {
    if (holder.isPod()) {
      endPod(holder, CachingProcesses.on(host));
    } else {
      new SystemdRestart(host).order(holder.keeper().name());
    }
  }

  private Change change(CacheHolder holder) {
    return Change.of(
            "restart/" + holder.id() + "@" + host.name(),
            "restart " + holder.label(),
            host.name(),
            "has cached the old data",
            "reads the restored data")
        .withoutUndo();
  }
}
