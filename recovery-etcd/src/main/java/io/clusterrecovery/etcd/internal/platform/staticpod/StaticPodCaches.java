package io.clusterrecovery.etcd.internal.platform.staticpod;

import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Plan;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.internal.caches.CacheHolder;
import io.clusterrecovery.etcd.internal.caches.CacheRestart;
import io.clusterrecovery.etcd.internal.caches.CachingProcesses;
import io.clusterrecovery.etcd.internal.caches.CachingProcesses.CachingProcess;
import io.clusterrecovery.etcd.internal.caches.HostCaches;
import io.clusterrecovery.etcd.internal.host.HostInventory;
import io.clusterrecovery.etcd.internal.host.StaticPodFiles;
import io.clusterrecovery.etcd.internal.setup.CachingProgram;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/**
 * The programs that cache etcd's content beside the manifests that a restore moves out and back: an
 * API server in a pod of several containers or in a unit, and kube-proxy.
 */
public record StaticPodCaches(RemoteHost host, StaticPodFiles files) {

  public Consumer<RunContext> prepareRestart(HostInventory known, Plan.Builder plan) {
    return new CacheRestart(host, holders(known, plan)).prepare(this::allWereStopped, plan);
  }

  /** {@return what has to be started anew by itself; what cannot be is refused} */
  List<CacheHolder> holders(HostInventory known, Plan.Builder plan) {
    HostCaches found = HostCaches.in(known.orReadPrograms(host));
    found.refusals(labelOf(host)).forEach(plan::refuse);
    return besideManifests(found.holders());
  }

  /** The kubelet is started anew before; again, if an old API server can have answered it since. */
  public List<CacheHolder> besideManifests(List<CacheHolder> found) {
    List<CacheHolder> others = found.stream().filter(each -> !isMoved(each)).toList();
    return others.stream().anyMatch(each -> each.runs(CachingProgram.API_SERVER))
        ? others
        : others.stream().filter(each -> !each.runs(CachingProgram.KUBELET)).toList();
  }

  private boolean isMoved(CacheHolder holder) {
    return holder.isPod()
        && files.manifests().values().stream()
            .flatMap(manifest -> CachingProgram.of(manifest.command()).stream())
            .anyMatch(holder::runs);
  }

  /** A restore ends all there is, then starts the kubelet, which starts etcd. */
  private long allWereStopped(RemoteHost on) {
    LongStream kubelets =
        CachingProcesses.on(on).all().stream()
            .filter(process -> process.program() == CachingProgram.KUBELET)
            .mapToLong(CachingProcess::started);
    LongStream etcd =
        files.etcd().flatMap(manifest -> StaticPodProcesses.on(on).running(manifest)).stream()
            .mapToLong(process -> CachingProcesses.startOf(on, String.valueOf(process.pid())));
    return LongStream.concat(kubelets, etcd).min().orElse(0);
  }
}
