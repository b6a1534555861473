package io.clusterrecovery.etcd.internal.platform.systemd;

import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Code;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.RestoreMethod.Restart;
import io.clusterrecovery.etcd.internal.caches.CacheHolder;
import io.clusterrecovery.etcd.internal.caches.CacheRestart;
import io.clusterrecovery.etcd.internal.caches.CachingProcesses;
import io.clusterrecovery.etcd.internal.caches.HostCaches;
import io.clusterrecovery.etcd.internal.caches.Supervisor;
import io.clusterrecovery.etcd.internal.hold.ApiServerStop;
import io.clusterrecovery.etcd.internal.hold.ControllerHold;
import io.clusterrecovery.etcd.internal.host.HostInventory;
import io.clusterrecovery.etcd.internal.host.StaticPodFiles;
import io.clusterrecovery.etcd.internal.host.UnitState;
import io.clusterrecovery.etcd.internal.setup.CachingProgram;
import io.clusterrecovery.internal.shared.Setting;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The programs that are restarted where etcd is a unit: what the caller named, and, where revisions
 * went back, whatever else caches etcd's content.
 *
 * @param named names of units, or of programs that run as something else
 */
public record SystemdCaches(String etcd, List<String> named, RemoteHost host, String runFolder) {

  public Consumer<RunContext> prepareRestart(
      Restart order, HostInventory inventory, Plan.Builder plan) {
    boolean revisionsRaised = order.revisionsRaised();
    List<CacheHolder> holders =
        holders(revisionsRaised, inventory, plan).stream()
            .filter(holder -> !order.controllersWait() || !holder.isController())
            .toList();
    if (revisionsRaised && holders.isEmpty()) {
      return nothing -> {};
    }
    if (!revisionsRaised) {
      plan.note(
          "After the restore, the SDK checks that all processes on %s that cache etcd's data started after the restored etcd."
              .formatted(labelOf(host)));
    }
    return new CacheRestart(host, holders).prepare(on -> revisionsRaised ? 0 : etcdStart(on), plan);
  }

  /** {@return what is started anew; what cannot be is refused} */
  List<CacheHolder> holders(boolean revisionsRaised, HostInventory inventory, Plan.Builder plan) {
    HostCaches found = HostCaches.in(inventory);
    List<CacheHolder> all = new ArrayList<>();
    named.forEach(name -> all.addAll(named(name, inventory, found, plan)));
    if (!revisionsRaised) {
      all.addAll(found.holders());
      found.refusals(labelOf(host)).forEach(plan::refuse);
    }
    all.addAll(findBackingOff(inventory, found));
    // A rewind and its rollback start the kubelet that the rewind has stopped.
    if (!found.kubelet()
        && all.stream().anyMatch(CacheHolder::isPod)
        && !ApiServerStop.isBy(runFolder, host)) {
      plan.refuse(
          Code.STALE_CACHE,
          "%s has pods that cache etcd's data, but the kubelet does not run, so nothing would start them again."
              .formatted(labelOf(host)),
          "Start the kubelet, then plan again.");
    }
    return HostCaches.inOrder(all);
  }

  /**
   * {@return a static API server without an etcd pod beside it, and its kubelet} After an outage,
   * both are slow to notice etcd's return: gRPC pauses up to 2 minutes between connections
   * (grpc/doc/connection-backoff.md), and the kubelet up to 5 between starts (kubernetes.io, "Pod
   * Lifecycle").
   */
  private List<CacheHolder> findBackingOff(HostInventory inventory, HostCaches found) {
    boolean needed =
        found.kubelet()
            && found.holders().stream()
                .anyMatch(each -> each.isStaticPod() && each.runs(CachingProgram.API_SERVER))
            && StaticPodFiles.in(inventory, runFolder).etcd().isEmpty();
    return needed
        ? found.holders().stream()
            .filter(
                each -> each.runs(CachingProgram.API_SERVER) || each.runs(CachingProgram.KUBELET))
            .toList()
        : List.of();
  }

  /** One that is no unit here may be a static pod, as the API server of kubespray is. */
  private List<CacheHolder> named(
      String name, HostInventory inventory, HostCaches found, Plan.Builder plan) {
    if (inventory.orRead(host, HostInventory.Part.unit(name)).unit(name).exists()) {
      CacheHolder unit = CacheHolder.unit(name);
      return found.holders().stream()
          .filter(each -> each.keeper().equals(unit.keeper()))
          .findFirst()
          .or(() -> Optional.of(unit))
          .stream()
          .toList();
    }
    List<CacheHolder> others =
        CachingProgram.named(Supervisor.unit(name).name()).stream()
            .flatMap(program -> found.holders().stream().filter(each -> each.runs(program)))
            .toList();
    if (others.isEmpty() && !isStoppedPod(name, inventory)) {
      plan.refuse(
          Code.ETCD_CONFIG_UNSUPPORTED,
          "%s has no unit '%s' to restart, and no program with that name runs there."
              .formatted(labelOf(host), name),
          "Name the units of this host with %s.".formatted(Setting.RESTARTING_OR_NONE));
    }
    return others;
  }

  /** A static pod that a run keeps stopped has no cache, and starts anew when the run lets it. */
  private boolean isStoppedPod(String name, HostInventory inventory) {
    String manifest = name + ".yaml";
    return StaticPodFiles.in(inventory, runFolder).manifests().containsKey(manifest)
        || ControllerHold.keeps(host, manifest);
  }

  private long etcdStart(RemoteHost on) {
    return CachingProcesses.startOf(on, UnitState.of(on, etcd).mainPid());
  }
}
