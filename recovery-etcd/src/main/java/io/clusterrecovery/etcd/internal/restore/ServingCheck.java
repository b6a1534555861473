package io.clusterrecovery.etcd.internal.restore;

import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.etcd.internal.memberdata.SurvivorData;
import io.clusterrecovery.etcd.internal.serving.DatabaseQuota;
import io.clusterrecovery.etcd.internal.serving.ServingRules;
import io.clusterrecovery.etcd.internal.setup.EtcdInstance;
import io.clusterrecovery.internal.shared.Setting;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Looks whether the restored etcd will serve with its data, on this host and for this client. */
final class ServingCheck {
  private ServingCheck() {}

  static List<Refusal> refusals(
      ServingRules rules, RestoreSettings settings, SurvivorInventory survivor, SurvivorData own) {
    RemoteHost host = settings.survivor();
    List<Refusal> refusals =
        new ArrayList<>(rules.alarms(settings.forces(Setting.DISARM_NO_SPACE)));
    Optional<String> data =
        own instanceof SurvivorData.Read read
            ? Optional.of(read.directory())
            : survivor.dataDirectory();
    DatabaseQuota.among(EtcdInstance.in(host, survivor.inventory(), data))
        .or(() -> settings.service().flatMap(service -> service.storedQuota(host)))
        .flatMap(quota -> rules.full(quota, labelOf(host)))
        .ifPresent(refusals::add);
    if (rules.state().administrators().isPresent()) {
      rules.client(EtcdEndpoints.of(settings.etcd()).user().get()).ifPresent(refusals::add);
    }
    return refusals;
  }
}
