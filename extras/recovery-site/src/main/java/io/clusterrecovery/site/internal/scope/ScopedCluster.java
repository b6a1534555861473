package io.clusterrecovery.site.internal.scope;

import io.clusterrecovery.Master;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.threads.QuickObservation;
import io.clusterrecovery.internal.shared.threads.ReadOnlyWork;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.site.ClusterHost;
import io.clusterrecovery.site.internal.cluster.Cluster;
import io.clusterrecovery.site.internal.cluster.Scope;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Gives a cluster its present masters, by a {@link MasterSearch}. One that has them stays as it is.
 */
public final class ScopedCluster {

  private ScopedCluster() {}

  /** See {@link ClusterDescription#withPresentMasters(Collection, Collection)}. */
  public static Cluster of(Cluster cluster, Collection<String> named, Collection<Master> fresh) {
    return search(cluster, named, fresh, Optional.empty(), /* resuming= */ false);
  }

  /** {@return the same for a diagnosis} The members of its snapshot are hints. */
  public static Cluster forDiagnosis(
      Cluster cluster, Collection<String> lost, Optional<Path> snapshot) {
    return QuickObservation.run(
        () -> search(cluster, lost, List.of(), snapshot, /* resuming= */ false));
  }

  /** {@return the same for a remedy that may resume a run, which keeps its hosts} */
  public static Cluster forRemedy(
      Cluster cluster, Stream<ClusterHost> named, Collection<Master> fresh) {
    return forRemedy(cluster, named, fresh, Optional.empty());
  }

  /** {@return the same for the restore of a snapshot} */
  public static Cluster forRemedy(
      Cluster cluster,
      Stream<ClusterHost> named,
      Collection<Master> fresh,
      Optional<Path> snapshot) {
    return QuickObservation.run(() ->
        search(
            cluster, named.map(ClusterHost::name).toList(), fresh, snapshot, /* resuming= */ true));
  }

  /** {@return the host of that name} Searches for a name that the site file lacks. */
  public static ClusterHost findHost(Cluster cluster, String name) {
    return findHost(cluster, name, "");
  }

  private static ClusterHost findHost(Cluster cluster, String name, String advice) {
    return cluster
        .findKnown(name)
        .orElseGet(
            () -> forRemedy(cluster, cluster.hosts().stream(), List.of()).host(name, advice));
  }

  /** {@return the same for a lost master} A restorer's refusal advises "lost" for any member. */
  public static ClusterHost findLostHost(Cluster cluster, String name) {
    return findHost(
        cluster,
        name,
        ". If you mean a member that only the data lists, use " + Setting.FORMER.quoting(name));
  }

  /** {@return the host of a member that a refusal has named, or else as {@link #findHost}} */
  public static ClusterHost findHostOrMember(Cluster cluster, String name) {
    return cluster.etcdHosts().stream()
        .filter(host -> host.member().equals(name) || cluster.memberOf(host).equals(name))
        .findFirst()
        .orElseGet(() -> findHost(cluster, name));
  }

  private static Cluster search(
      Cluster cluster,
      Collection<String> named,
      Collection<Master> fresh,
      Optional<Path> snapshot,
      boolean resuming) {
    if (cluster.hasPresentMasters()) {
      return cluster;
    }
    boolean begun = cluster.isOfBegunRun();
    Cluster start = cluster.startingAt(cluster.document(), begun);
    SnapshotHosts saved =
        new SnapshotHosts(
            begun ? Optional.empty() : snapshot.or(cluster.connections().caller()::snapshot));
    Scope scope =
        ReadOnlyWork.run(() -> new MasterSearch(start, named, fresh, saved).find(resuming));
    return cluster.within(scope, start.connections());
  }
}
