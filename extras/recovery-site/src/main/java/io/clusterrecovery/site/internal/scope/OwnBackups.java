package io.clusterrecovery.site.internal.scope;

import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import io.clusterrecovery.site.ClusterHost;
import io.clusterrecovery.site.ClusterOperations;
import io.clusterrecovery.site.internal.cluster.Cluster;
import io.clusterrecovery.site.internal.cluster.Hint;
import io.clusterrecovery.site.internal.cluster.Scope;
import io.clusterrecovery.site.internal.cluster.Visit;
import io.clusterrecovery.site.internal.discovery.ClusterDiscovery;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tells by a backup's members whether it is of this cluster's own history. UID and signature do
 * not: a copy has both. For one look at a store; not thread-safe.
 */
public final class OwnBackups implements Predicate<List<EtcdMember>> {

  private final Cluster cluster;
  private final Scope scope;
  private final Supplier<List<List<EtcdMember>>> store;
  private @Nullable Set<List<EtcdMember>> own;
  private @Nullable Set<String> removed;

  public OwnBackups(Cluster cluster, Supplier<List<List<EtcdMember>>> store) {
    this.cluster = cluster;
    this.scope = cluster.scope();
    this.store = store;
  }

  /** The usual backup needs no look at the others. */
  @Override
  public boolean test(List<EtcdMember> saved) {
    return isSurelyOwn(saved)
        || findOwn(saved).stream().anyMatch(other -> other.equals(saved) || share(saved, other));
  }

  /** A backup that records no members counts. So does one on exactly the described addresses. */
  private boolean isSurelyOwn(List<EtcdMember> saved) {
    List<ClusterHost> hosts = cluster.etcdHosts();
    return saved.stream().allMatch(one -> hosts.stream().anyMatch(host -> isMemberOf(host, one)))
        || (saved.size() == hosts.size()
            && saved.stream()
                .allMatch(one -> hosts.stream().anyMatch(host -> PresentMasters.isAt(one, host))))
        || scope.answering().stream().anyMatch(visit -> share(saved, visit.listed()))
        || hasAnyOf(
            hosts.stream().filter(host -> scope.answering().isEmpty() || answers(host)), saved);
  }

  /** Masters come and go one by one, so the backups of one history form a chain. */
  private Set<List<EtcdMember>> findOwn(List<EtcdMember> asked) {
    if (own == null) {
      List<List<EtcdMember>> all =
          Stream.concat(store.get().stream(), Stream.of(asked))
              .filter(one -> !one.isEmpty())
              .distinct()
              .toList();
      List<List<EtcdMember>> chain =
          new ArrayList<>(
              all.stream().filter(one -> isSurelyOwn(one) || hasRemovedMember(one)).toList());
      if (chain.isEmpty()) {
        all.stream().filter(this::hasMostlyMasters).forEach(chain::add);
      }
      for (int i = 0; i < chain.size(); i++) {
        List<EtcdMember> link = chain.get(i);
        chain.addAll(all.stream().filter(one -> !chain.contains(one) && share(one, link)).toList());
      }
      own = Set.copyOf(chain);
    }
    return own;
  }

  /** One silent master is not enough, because a copy may have taken its name and address. */
  private boolean hasMostlyMasters(List<EtcdMember> saved) {
    return 2
            * saved.stream()
                .filter(one -> hasAnyOf(cluster.etcdHosts().stream(), List.of(one)))
                .count()
        > saved.size();
  }

  /** A database keeps the id of each member that its cluster has had. */
  private boolean hasRemovedMember(List<EtcdMember> saved) {
    if (removed == null) {
      String[] others =
          cluster.etcdHosts().stream()
              .filter(host -> !answers(host))
              .map(ClusterHost::name)
              .toArray(String[]::new);
      removed =
          scope.answering().stream().noneMatch(Visit::hasData)
              ? Set.of()
              : ClusterOperations.of(cluster.description())
                  .lost(others)
                  .historyCheck()
                  .build()
                  .findLineages()
                  .values()
                  .stream()
                  .flatMap(data -> data.removed().stream())
                  .flatMap(Set::stream)
                  .collect(Collectors.toSet());
    }
    return saved.stream().map(EtcdMember::id).allMatch(removed::contains);
  }

  private boolean answers(ClusterHost host) {
    return scope.answering().stream()
        .anyMatch(visit -> MasterIdentity.isSameHost(visit.master(), host.master()));
  }

  private boolean hasAnyOf(Stream<ClusterHost> hosts, List<EtcdMember> saved) {
    return hosts.anyMatch(
        host -> saved.stream().anyMatch(one -> isMemberOf(host, one) && !isAtHint(one)));
  }

  /** The name alone counts only if the backup has no address to compare. */
  private boolean isMemberOf(ClusterHost host, EtcdMember member) {
    boolean comparable =
        ClusterDiscovery.address(member, any -> Optional.empty()).isPresent()
            || (host.peerUrl().isPresent() && !member.peerUrls().isEmpty());
    return member.name().equals(cluster.memberOf(host))
        && (!comparable || PresentMasters.isAt(member, host));
  }

  /**
   * A copy with the same peer URLs and token has the same ids, so name and client URLs count too.
   */
  private boolean share(List<EtcdMember> these, List<EtcdMember> others) {
    return these.stream()
        .filter(one -> !isAtHint(one))
        .anyMatch(one ->
            others.stream()
                .anyMatch(other ->
                    one.id().equals(other.id())
                        && one.name().equals(other.name())
                        && (one.clientUrls().isEmpty()
                            || other.clientUrls().isEmpty()
                            || one.clientUrls().equals(other.clientUrls()))));
  }

  private boolean isAtHint(EtcdMember member) {
    MasterIdentity hints =
        MasterIdentity.ofHost(scope.hints().stream().map(Hint::address).toList());
    return hints.isAt(member.peerUrls()) || hints.isAt(member.clientUrls());
  }
}
