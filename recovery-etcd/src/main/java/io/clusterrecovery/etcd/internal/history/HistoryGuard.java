package io.clusterrecovery.etcd.internal.history;

import io.clusterrecovery.Master;
import io.clusterrecovery.Plan;
import io.clusterrecovery.etcd.internal.MemberName;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The look that an operation takes at its hosts before it changes a member.
 *
 * @param known the hosts that the caller has given, besides those that the operation changes
 * @param keep a member of the side that a person wants to keep
 * @param masters see {@link InUseRules}
 */
public record HistoryGuard(
    HistoryObserver observer,
    List<KnownHost> known,
    Optional<String> keep,
    List<MasterIdentity> masters) {
  /** {@return a member's place, as {@link #masters} has it} */
  public static MasterIdentity placeOf(String member, Master master) {
    return new MasterIdentity(List.of(MemberName.require(member)), List.of(), master.addresses());
  }

  /** Adds the refusals and warnings of a change that works through these endpoints. */
  public void check(EtcdEndpoints cluster, List<KnownHost> changed, Plan.Builder plan) {
    check(cluster, changed, Set.of(), plan);
  }

  /** Likewise for a removal; see {@link HistoryRules#decide(MemberHistory, Set)}. */
  public void check(
      EtcdEndpoints cluster, List<KnownHost> changed, Set<String> givenUp, Plan.Builder plan) {
    if (hasAnythingToCompare(changed)) {
      // The cluster is asked last, so that none of its own members can be ahead of it.
      HistoryRules rules = observe(changed);
      plan.addAll(rules.decide(observer.observe(cluster), givenUp));
    }
  }

  /** The usual growth has one host of the cluster and empty new ones, and needs no further look. */
  public boolean hasAnythingToCompare(List<KnownHost> changed) {
    List<KnownHost> all = Stream.concat(known.stream(), changed.stream()).toList();
    return all.stream().filter(one -> one.part() == KnownHost.Part.STAYS).count() > 1
        || all.stream()
            .filter(one -> one.part() != KnownHost.Part.STAYS)
            .anyMatch(
                one -> one.part() != KnownHost.Part.IS_NEW || observer.hasData(one.host(), all));
  }

  /** {@return the rules for the answers of all hosts} */
  public HistoryRules observe(List<KnownHost> changed) {
    Stream<KnownHost> others =
        known.stream()
            .filter(one -> changed.stream().noneMatch(each -> each.member().equals(one.member())));
    return new HistoryRules(
        observer.observe(Stream.concat(others, changed.stream()).toList()), keep, masters);
  }
}
