package io.clusterrecovery.etcd.internal.restore;

import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Plan;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.RestoreMethod.Restart;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.etcd.internal.caches.CacheHolder;
import io.clusterrecovery.etcd.internal.caches.CacheRestart;
import io.clusterrecovery.etcd.internal.caches.HostCaches;
import io.clusterrecovery.etcd.internal.setup.CachingProgram;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The part of a restore on the hosts of the API servers: the survivor, unless others were given.
 */
final class ApiHosts {
  private ApiHosts() {}

  static void checkEncryption(
      RestoreSettings settings, SurvivorInventory survivor, Snapshot snapshot, Plan.Builder plan) {
    if (EncryptionFit.needed(snapshot) && !settings.method().checksEncryptionKeys()) {
      for (RemoteHost host : settings.apiHosts()) {
        EncryptionFit.of(snapshot, HostEncryptionObserver.of(host, survivor.programsOn(host)))
            .on(host.equals(settings.survivor()) ? Optional.empty() : Optional.of(labelOf(host)))
            .tell(plan);
      }
    }
  }

  /** Plans the restarts on hosts other than the survivor, which the method does not know. */
  static Consumer<RunContext> prepareRestart(
      RestoreSettings settings, Restart order, Plan.Builder plan) {
    Consumer<RunContext> all = nothing -> {};
    for (RemoteHost host : settings.apiHosts()) {
      if (!host.equals(settings.survivor())) {
        List<CacheHolder> holders =
            HostCaches.on(host).holders().stream()
                .filter(holder ->
                    holder.isController()
                        ? !order.controllersWait()
                        : holder.runs(CachingProgram.API_SERVER) || !order.revisionsRaised())
                .toList();
        all = all.andThen(new CacheRestart(host, holders).prepare(other -> 0, plan));
      }
    }
    return all;
  }
}
