package io.clusterrecovery.etcd.internal.platform.staticpod;

import io.clusterrecovery.Plan;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.RestoreMethod.Restart;
import io.clusterrecovery.etcd.internal.host.HostInventory;
import io.clusterrecovery.etcd.internal.host.StaticPodFiles;
import io.clusterrecovery.etcd.internal.platform.InventoryMethod;
import io.clusterrecovery.etcd.internal.platform.StandardMethod;
import io.clusterrecovery.etcd.internal.setup.EtcdSettings;
import io.clusterrecovery.internal.shared.host.RunFolder;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** Plans the restore of kubeadm's static pod from one inventory. */
public record StaticPodMethod(
    Optional<Path> tool,
    Map<String, UnaryOperator<StaticPodRuntime>> moves,
    Map<String, String> movedMembers)
    implements InventoryMethod {
  /** {@return the runtime of a host, with its move if its member has one} */
  public StaticPodRuntime adapt(StaticPodRuntime read) {
    return read.settings()
        .map(EtcdSettings::memberName)
        .map(moves::get)
        .map(move -> move.apply(read))
        .orElse(read);
  }

  @Override
  public List<HostInventory.Part> parts() {
    return List.of(HostInventory.Part.unit("kubelet"));
  }

  @Override
  public Optional<String> dataDirectory(RemoteHost host, HostInventory inventory) {
    return StaticPodService.files(host, inventory).etcd().flatMap(StaticPodRules::dataDir);
  }

  @Override
  public Map<String, String> settings(RemoteHost host, HostInventory inventory) {
    return StaticPodService.settings(StaticPodService.files(host, inventory));
  }

  @Override
  public StandardMethod on(HostInventory inventory) {
    return new StandardMethod(
        (host, folder) ->
            adapt(new StaticPodRuntime(host, inventory, StaticPodFiles.in(inventory, folder))),
        tool);
  }

  @Override
  public Consumer<RunContext> prepareRestart(
      Restart order, HostInventory inventory, RunContext run, Plan.Builder plan) {
    RemoteHost host = order.host();
    StaticPodFiles files = StaticPodFiles.in(inventory, RunFolder.of(run.runId()));
    Consumer<RunContext> others =
        order.revisionsRaised()
            ? nothing -> {}
            : new StaticPodCaches(host, files).prepareRestart(inventory, plan);
    StaticPodFiles next = adapt(new StaticPodRuntime(host, inventory, files)).next();
    StaticPodFiles back = order.controllersWait() ? next.withoutControllers() : next;
    return others.andThen(new StaticPodHost(host, back).usersBack().addTo(plan));
  }
}
