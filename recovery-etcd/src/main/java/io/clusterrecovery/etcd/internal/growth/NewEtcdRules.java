package io.clusterrecovery.etcd.internal.growth;

import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.etcd.MemberStarter;
import io.clusterrecovery.etcd.internal.client.EtcdClient.EndpointStatus;
import io.clusterrecovery.etcd.internal.members.VoterReport;
import io.clusterrecovery.etcd.internal.serving.DatabaseQuota;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Whether the etcd of a new host fits the cluster: pure functions of its version and its quota.
 *
 * @param voters what the voters say of themselves
 */
record NewEtcdRules(MemberToAdd add, List<EndpointStatus> voters) {
  static NewEtcdRules of(MemberToAdd add, List<VoterReport> reports) {
    return new NewEtcdRules(add, reports.stream().flatMap(r -> r.status().stream()).toList());
  }

  /** {@return why the member must not be added, as far as its starter can tell} */
  List<Refusal> refusals(MemberStarter.Start start) {
    return refusals(start.version(), start.quota());
  }

  List<Refusal> refusals(Optional<String> version, OptionalLong quota) {
    List<Refusal> refusals = new ArrayList<>();
    version.flatMap(this::againstVersion).ifPresent(refusals::add);
    quota.ifPresent(bytes -> againstQuota(new DatabaseQuota(bytes, true)).ifPresent(refusals::add));
    return refusals;
  }

  /**
   * A cluster has the version of its oldest member. An older etcd does not join it ({@code
   * isCompatibleWithCluster}, server/etcdserver/cluster_util.go). A newer one joins, but etcd
   * supports only one minor version more (etcd.io, "Upgrading etcd clusters and applications").
   */
  private Optional<Refusal> againstVersion(String version) {
    EtcdVersion own = EtcdVersion.of(version);
    return voters.stream()
        .map(voter -> EtcdVersion.of(voter.version()))
        .filter(cluster -> cluster.isKnown() && own.isKnown())
        .min(Comparator.comparingInt(EtcdVersion::major).thenComparingInt(EtcdVersion::minor))
        .filter(cluster -> own.ahead(cluster) < 0 || own.ahead(cluster) > 1)
        .map(cluster ->
            new Refusal(
                Code.ETCD_CONFIG_UNSUPPORTED,
                "%s has etcd %s, and the cluster has version %s. A new member needs that minor version, or the next."
                    .formatted(labelOf(add.host()), version, cluster),
                "Install etcd %s on that host, then run the step again.".formatted(cluster)));
  }

  private Optional<Refusal> againstQuota(DatabaseQuota quota) {
    long size = voters.stream().mapToLong(EndpointStatus::databaseBytes).max().orElse(0);
    if (!quota.isFilledBy(size)) {
      return Optional.empty();
    }
    return Optional.of(
        new Refusal(
            Code.DATABASE_FULL,
            "The cluster has a database of %s MiB, and the quota of etcd on %s is %s. That member would raise the alarm NOSPACE, and the whole cluster would accept no writes."
                .formatted(size >> 20, labelOf(add.host()), quota),
            "Set --quota-backend-bytes=%s for etcd on that host (with kubeadm: in the ConfigMap kubeadm-config), then run the step again."
                .formatted(DatabaseQuota.enoughFor(size))));
  }
}
