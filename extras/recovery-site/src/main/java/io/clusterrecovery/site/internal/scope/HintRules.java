package io.clusterrecovery.site.internal.scope;

import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.site.ClusterHost;
import io.clusterrecovery.site.internal.cluster.Cluster;
import io.clusterrecovery.site.internal.cluster.Hint;
import io.clusterrecovery.site.internal.cluster.Visit;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Words the visited hosts that are not in scope, and weighs whether the cluster may live on there:
 * a pure function of what was seen.
 *
 * <p>The diagnosis also asks if a hint has the name and the address of one of your masters, and
 * serves another cluster. That may be your old cluster, which has come back after a restore.
 *
 * <p>Only one host can have a master's name. If you have named one and another answers too, switch
 * off the one whose data you give up.
 *
 * @param own the visits to the hosts in scope
 * @param inBackups the members of the newest backups, of whichever history
 * @param snapshot the one that the command restores, if no host in scope knows its peers
 * @param endpoints the addresses of the cluster's endpoint
 * @param traced the addresses in the {@link PeerTraces} of a lone master
 * @param rewound whether the command resumes a rewind, which has stopped the cluster itself
 */
record HintRules(
    ScopeRules rules,
    List<Visit> own,
    List<EtcdMember> inBackups,
    SnapshotHosts.Content snapshot,
    Set<String> endpoints,
    Set<String> traced,
    boolean rewound) {

  private static final String UNASKED_PEER =
      "etcd has had a peer there, and the SDK cannot log in. If that is still a master, name it with %s before you restore."
          .formatted(Setting.OWN_HOST);

  List<Hint> findHints() {
    return rules.visits().stream()
        .filter(visit -> !own.contains(visit) && showsAnotherMember(visit))
        .flatMap(visit ->
            explain(visit)
                .map(finding ->
                    new Hint(
                        nameOf(visit),
                        visit.address(),
                        finding,
                        weigh(visit),
                        findClaim(visit),
                        findNamedNamesake(visit),
                        dataOf(visit)))
                .stream())
        .toList();
  }

  private Hint.Data dataOf(Visit visit) {
    return new Hint.Data(
        visit.entry().filter(any -> visit.details().quorum()).map(EtcdMember::id),
        !rules.named().at(visit).isEmpty()
            && rules.named().hasItsName(visit)
            && weigh(visit) != Hint.Doubt.NONE,
        visit.entry().filter(this::isOutlived).isPresent(),
        findIn(inBackups, visit)
            .or(() -> findIn(snapshot.members(), visit))
            .filter(saved -> saved.started() && isStrangerTo(saved, visit))
            .map(EtcdMember::name));
  }

  /**
   * A restore by hand gives new ids too, but keeps the names, and has no peers elsewhere. Among
   * Kubernetes clusters, only the UID or the person can tell.
   */
  private boolean isStrangerTo(EtcdMember saved, Visit visit) {
    List<EtcdMember> all = Stream.concat(inBackups.stream(), snapshot.members().stream()).toList();
    List<String> known = all.stream().map(EtcdMember::name).toList();
    return visit.entry().isPresent()
        && !visit.past().equals(Visit.Past.UNREAD)
        && !visit.knowsAnyOf(all)
        && (visit.past().uid().isEmpty() || weigh(visit) == Hint.Doubt.NONE)
        && visit.listed().stream().noneMatch(one -> one.id().equals(saved.id()))
        && (!visit.hasMember(saved.name())
            || rules.named().strangersOf(visit).stream()
                .anyMatch(one -> !known.contains(one.name())));
  }

  private Optional<String> findNamedNamesake(Visit visit) {
    return own.stream()
        .filter(one ->
            rules.named().isCalledOwn(one) && visit.member().filter(one::hasMember).isPresent())
        .map(Visit::address)
        .findFirst();
  }

  private String nameOf(Visit visit) {
    return visit
        .member()
        .map(rules.named().cluster().platform()::masterName)
        .orElse(visit.master().name());
  }

  /** An endpoint can be a load balancer, or a further address of a master in scope. */
  private boolean showsAnotherMember(Visit visit) {
    if (isUnaskedPeer(visit)) {
      return true;
    }
    if (visit.reach() == Visit.Reach.NOT_SEEN) {
      return findIn(inBackups, visit).isPresent();
    }
    boolean alias =
        rules.named().at(visit).isEmpty()
            && own.stream().anyMatch(one -> one.details().node().contains(visit.address()));
    return !alias && (visit.member().isPresent() || visit.hasData());
  }

  /** Any of them may have the cluster, unless one that answers shows where that is. */
  private boolean isUnaskedPeer(Visit visit) {
    return traced.contains(visit.address())
        && visit.reach() != Visit.Reach.SEEN
        && rules.visits().stream().allMatch(other -> findClaim(other).isEmpty());
  }

  /** Another cluster at an old peer's address, such as the original of a copy, has no claim. */
  private Optional<Hint.Claim> findClaim(Visit visit) {
    Cluster cluster = rules.named().cluster();
    return cluster.etcdHosts().stream()
        .filter(
            lone -> traced.contains(visit.address()) && !visit.hasMember(cluster.memberOf(lone)))
        .filter(lone ->
            visit.listed().stream()
                .anyMatch(one ->
                    one.name().equals(cluster.memberOf(lone)) && PresentMasters.isAt(one, lone)))
        .findFirst()
        .map(lone -> new Hint.Claim(lone.name(), visit.listed().size(), visit.details().quorum()));
  }

  /** The rules admit such a host, and only its name has kept it out of the scope. */
  private boolean isNamesake(Visit visit) {
    return rules.findOwn().contains(visit);
  }

  /** {@return the finding; empty for a host that only another hint lists} */
  private Optional<String> explain(Visit visit) {
    if (isNamesake(visit)) {
      return Optional.of(
          (rules.named().at(visit).isEmpty()
                  ? "The cluster lists %1$s there, but your description gives that name to another host. No advice about %1$s means the old one."
                  : "Your description has %1$s there, but the SDK uses another host of that name. No advice about %1$s means this one.")
              .formatted(nameOf(visit)));
    }
    Optional<Hint.Claim> claim = findClaim(visit);
    if (claim.isPresent()) {
      return Optional.of("The member list there has %s.".formatted(claim.get().lone()));
    }
    Optional<String> place =
        rules.named().at(visit).stream()
            .map(ClusterHost::name)
            .findFirst()
            .or(() ->
                findIn(own.stream().flatMap(one -> one.listed().stream()).toList(), visit)
                    .map(one -> PresentMasters.nameOf(one, rules.named().cluster())));
    if (place.isPresent()) {
      return Optional.of(
          "That host has the address of %1$s, but %2$s. No advice about %1$s means that host."
              .formatted(place.get(), tellDifference(visit)));
    }
    if (endpoints.contains(visit.address())) {
      return Optional.of("Only the cluster's endpoint leads there.");
    }
    return findIn(inBackups, visit)
        .map(any -> "Only a backup leads there.")
        .or(() -> findIn(snapshot.members(), visit).map(any -> "Only the snapshot leads there."))
        .or(() -> Optional.of(UNASKED_PEER).filter(any -> isUnaskedPeer(visit)));
  }

  private String tellDifference(Visit visit) {
    if (rules.named().isCalledForeign(visit)) {
      return "you have called it foreign";
    }
    if (rules.hasOtherUid(visit)) {
      return "its cluster has another UID than the site file pins";
    }
    return visit.hasData()
        ? "nothing shows that its cluster (%s) is the one that you mean"
            .formatted(
                visit.listed().stream()
                    .map(one -> PresentMasters.nameOf(one, rules.named().cluster()))
                    .sorted()
                    .collect(Collectors.joining(", ")))
        : "its etcd has another name, and no readable data";
  }

  private Hint.Doubt weigh(Visit visit) {
    if (rules.hasOtherUid(visit)
        || rules.kinOf(visit).stream().anyMatch(rules.named()::isCalledForeign)) {
      return Hint.Doubt.NONE;
    }
    if (findClaim(visit).isPresent()) {
      return Hint.Doubt.OPEN;
    }
    if (isKnownOnlyFromSnapshot(visit) && visit.hasData() && !stemsFromSnapshot(visit)) {
      return Hint.Doubt.NONE;
    }
    return mayContinue(visit) ? Hint.Doubt.OPEN : Hint.Doubt.UNPROVEN;
  }

  private boolean isKnownOnlyFromSnapshot(Visit visit) {
    return findIn(snapshot.members(), visit).isPresent()
        && findIn(inBackups, visit).isEmpty()
        && !endpoints.contains(visit.address())
        && rules.named().at(visit).isEmpty()
        && own.stream().allMatch(one -> findIn(one.listed(), visit).isEmpty());
  }

  /** Each restore of a snapshot gives the members new ids, and keeps the UID. */
  private boolean stemsFromSnapshot(Visit visit) {
    if (snapshot.uid().isPresent() && visit.past().uid().isPresent()) {
      return snapshot.uid().equals(visit.past().uid());
    }
    return rules.kinOf(visit).stream()
        .anyMatch(one ->
            snapshot.members().stream()
                .anyMatch(saved ->
                    one.hasOutlived(saved)
                        || one.listed().stream().anyMatch(now -> now.id().equals(saved.id()))));
  }

  private boolean mayContinue(Visit visit) {
    List<Visit> anchors =
        own.stream()
            .filter(one ->
                one.hasData() && (rules.canBeDescribed(one) || rules.named().isCalledOwn(one)))
            .toList();
    boolean serves = rewound || anchors.stream().anyMatch(one -> one.details().quorum());
    if (visit.reach() == Visit.Reach.NOT_SEEN) {
      // The backup has a member that has joined after all data in scope.
      return !serves
          && findIn(rules.saved(), visit).filter(one -> !isOutlived(one)).isPresent()
          && anchors.stream().anyMatch(one -> one.knowsAnyOf(rules.saved()));
    }
    if (!visit.hasData()
        || visit.past().fenced()
        || (visit.entry().filter(this::isOutlived).isPresent() && !isNamesake(visit))) {
      return false;
    }
    if (endpoints.contains(visit.address())) {
      return true;
    }
    if (isNamesake(visit)
        || (findIn(snapshot.members(), visit).isPresent() && stemsFromSnapshot(visit))) {
      return !serves;
    }
    List<EtcdMember> ours =
        anchors.isEmpty()
            ? rules.saved()
            : anchors.stream().flatMap(one -> one.listed().stream()).toList();
    boolean restored =
        rules.kinOf(visit).stream().anyMatch(one -> ours.stream().anyMatch(one::hasOutlived));
    boolean continued =
        anchors.isEmpty()
            ? ours.isEmpty() || visit.knowsAnyOf(ours)
            : anchors.stream().anyMatch(visit::isKinOf);
    boolean namesake =
        rules.named().hasItsName(visit) && (anchors.isEmpty() || rules.canBeDescribed(visit));
    return !serves && (continued || restored || namesake);
  }

  private boolean isOutlived(EtcdMember member) {
    return own.stream().anyMatch(one -> one.hasOutlived(member));
  }

  private Optional<EtcdMember> findIn(List<EtcdMember> members, Visit visit) {
    return members.stream().filter(one -> rules.named().isAt(one, visit.master())).findFirst();
  }
}
