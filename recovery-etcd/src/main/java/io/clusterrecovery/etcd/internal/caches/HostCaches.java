package io.clusterrecovery.etcd.internal.caches;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.internal.caches.CachingProcesses.CachingProcess;
import io.clusterrecovery.etcd.internal.caches.Supervisor.Kind;
import io.clusterrecovery.etcd.internal.host.HostInventory;
import io.clusterrecovery.etcd.internal.host.StaticPodFiles;
import io.clusterrecovery.etcd.internal.host.SystemdUnit;
import io.clusterrecovery.etcd.internal.setup.CachingProgram;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The programs that cache etcd's content on a host, found by their processes and not by the names
 * of units.
 *
 * @param holders what can be started anew, in the order of restarts
 * @param unkept processes that nothing would start again
 * @param kubelet whether a kubelet runs, which starts pods again
 */
public record HostCaches(List<CacheHolder> holders, List<CachingProcess> unkept, boolean kubelet) {

  public static HostCaches on(RemoteHost host) {
    return in(HostInventory.readPrograms(host));
  }

  public static HostCaches in(HostInventory inventory) {
    List<CachingProcess> processes = CachingProcesses.in(inventory).all();
    List<CacheHolder> units =
        inventory.services().stream()
            .filter(SystemdUnit::running)
            .flatMap(HostCaches::holder)
            .toList();
    HostCaches running = of(processes, units, List.of());
    return running.kubelet() ? of(processes, units, staticPods(inventory)) : running;
  }

  /** An API server without etcd ends again and again, so that only its unit may show it. */
  private static Stream<CacheHolder> holder(SystemdUnit unit) {
    Supervisor keeper = Supervisor.unit(unit.name());
    return CachingProgram.named(keeper.name())
        .or(() -> CachingProgram.of(unit.shownCommand()))
        .map(program -> new CacheHolder(Optional.of(program), keeper, false))
        .stream();
  }

  /**
   * {@return what was found in three ways, each once}
   *
   * @param staticPods by the manifests that the kubelet has
   */
  private static HostCaches of(
      List<CachingProcess> processes, List<CacheHolder> units, List<CacheHolder> staticPods) {
    Stream<CacheHolder> running =
        processes.stream()
            .filter(process -> process.keeper().kind() != Kind.NOBODY)
            .sorted(Comparator.comparing(CachingProcess::program))
            .map(CacheHolder::of);
    List<CacheHolder> all =
        Stream.of(running, units.stream(), staticPods.stream()).flatMap(each -> each).toList();
    List<CachingProcess> unkept =
        processes.stream().filter(each -> each.keeper().kind() == Kind.NOBODY).toList();
    boolean kubelet = all.stream().anyMatch(each -> each.runs(CachingProgram.KUBELET));
    return new HostCaches(inOrder(all), unkept, kubelet);
  }

  /**
   * {@return each once, in the order of restarts: what reads from another comes after it, and at
   * the end, as they were given, those whose program is not known}
   */
  public static List<CacheHolder> inOrder(List<CacheHolder> all) {
    List<CacheHolder> once = new ArrayList<>();
    all.stream()
        .filter(each -> once.stream().noneMatch(one -> one.keeper().equals(each.keeper())))
        .forEach(once::add);
    once.sort(
        Comparator.comparing((CacheHolder each) -> each.program().isEmpty())
            .thenComparing(each -> each.program().orElse(CachingProgram.PROXY))
            .thenComparing(each -> each.program().isEmpty() ? "" : each.id()));
    return List.copyOf(once);
  }

  /** {@return what nothing would start again} */
  public List<Refusal> refusals(String host) {
    List<Refusal> refusals = new ArrayList<>();
    for (CachingProcess process : unkept) {
      refusals.add(
          new Refusal(
              Code.STALE_CACHE,
              "On %s, %s caches etcd's data, and nothing would start it again after a restart."
                  .formatted(host, process),
              "Stop this process, and make sure that it stays stopped. Plan again, and start it after the restore."));
    }
    return refusals;
  }

  private static List<CacheHolder> staticPods(HostInventory inventory) {
    return StaticPodFiles.in(inventory, "/nonexistent").manifests().values().stream()
        .flatMap(manifest -> CachingProgram.of(manifest.command()).stream())
        .map(CacheHolder::pod)
        .toList();
  }
}
