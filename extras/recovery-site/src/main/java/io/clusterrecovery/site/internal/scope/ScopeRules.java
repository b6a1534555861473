package io.clusterrecovery.site.internal.scope;

import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import io.clusterrecovery.site.ClusterHost;
import io.clusterrecovery.site.internal.cluster.Cluster;
import io.clusterrecovery.site.internal.cluster.Visit;
import io.clusterrecovery.site.internal.discovery.MemberNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides which visited hosts are this cluster's: a pure function of what was seen. These are the
 * named hosts that are not another cluster's by now, and the members that they list. A backup can
 * speak against a host, and never for one.
 *
 * <p>A host of the site file becomes a hint in these cases, unless it shares its cluster with a
 * master in scope:
 *
 * <ul>
 *   <li>Its etcd has another member name, and its cluster has neither a master of the file nor
 *       exactly the file's addresses.
 *   <li>It lists members that nobody has named, and its UID differs from the pinned one; or it
 *       lacks most of the file's masters, and no removal or restore explains that; or another named
 *       host has a different cluster that fits the file too.
 *   <li>The person calls it foreign, and it lists at most one of the file's masters.
 * </ul>
 *
 * <p>So another cluster with a master's name and address can pass for ours: if that host is its
 * only member; if it holds most of the file's masters, or half of them with exactly the file's
 * names; or if it was once restored, none of our other masters answers, and no pinned UID differs.
 * Without backups, the removal of a member counts like a restore.
 *
 * @param saved the members of the newest backup that has a described master
 */
record ScopeRules(NamedHosts named, List<Visit> visits, List<EtcdMember> saved) {

  /** {@return the visits to the hosts in scope, also to silent ones} */
  List<Visit> findOwn() {
    List<Visit> own = new ArrayList<>(visits.stream().filter(this::isStillMaster).toList());
    for (int i = 0; i < own.size(); i++) {
      Visit by = own.get(i);
      own.addAll(
          visits.stream().filter(other -> !own.contains(other) && admits(by, other)).toList());
    }
    return visits.stream().filter(own::contains).toList();
  }

  /**
   * {@return whether a listed host has data under a name that has stayed with another machine} Two
   * addresses of one machine show the same list.
   *
   * @param masters those that {@link PresentMasters} has chosen
   */
  boolean isNamesake(Visit visit, List<ClusterHost> masters) {
    return visit.hasData()
        && !named.isFresh(visit)
        && masters.stream().noneMatch(host -> isOn(visit, host))
        && masters.stream()
            .filter(host -> visit.hasMember(named.cluster().memberOf(host)))
            .anyMatch(host ->
                visits.stream()
                    .noneMatch(one -> isOn(one, host) && one.listed().equals(visit.listed())));
  }

  private static boolean isOn(Visit visit, ClusterHost host) {
    return MasterIdentity.isSameHost(host.master(), visit.master());
  }

  /** {@return the members that a host in scope brings in} */
  List<EtcdMember> listOf(Visit own) {
    if (named.isCalledOwn(own)) {
      return own.peers();
    }
    return named.isDisplaced(own) ? List.of() : own.listed();
  }

  private boolean isStillMaster(Visit visit) {
    if (named.isCalledOwn(visit)) {
      return true;
    }
    if (named.at(visit).isEmpty() && !named.isFresh(visit)) {
      return false;
    }
    // The person's word does not outweigh a list with further masters of the site.
    if (visit.reach() == Visit.Reach.SEEN
        && named.isCalledForeign(visit)
        && named.countListed(visit, visit.listed()) < 2) {
      return false;
    }
    if (!named.hasItsName(visit)) {
      // A successor at a named address counts while its cluster has a master that is still right.
      return (named.isRenamed(visit) && !hasOtherUid(visit))
          || (!named.advertisesElsewhere(visit)
              && named.countListed(visit, visit.listed()) > 0
              && isUncontested(visit));
    }
    // A cluster wholly on named hosts is for the comparison of histories, even with another UID.
    return named.strangersOf(visit).isEmpty() || isUncontested(visit);
  }

  private boolean isUncontested(Visit visit) {
    return canBeDescribed(visit) && visits.stream().noneMatch(other -> contests(other, visit));
  }

  /**
   * {@return whether the description can be one of this host's cluster} A cluster that lacks most
   * described masters must have lost them, by a removal or a restore.
   */
  boolean canBeDescribed(Visit visit) {
    if (!visit.hasData() || hasOtherUid(visit)) {
      return false;
    }
    List<Visit> kin = kinOf(visit);
    if (listsMost(visit, visit.listed())
        || named.isRenamed(visit)
        || visits.stream().anyMatch(later -> hasReplacedOnNamedHosts(later, visit))) {
      return true;
    }
    if (saved.size() > 1 && listsMost(visit, saved)) {
      return kin.stream()
          .anyMatch(one -> one.knowsAnyOf(saved) || saved.stream().anyMatch(one::hasOutlived));
    }
    return kin.stream().anyMatch(one -> one.past().hasDroppedMembers())
        || (visit.listed().size() > 1 && listsMost(visit, named.placedFoundersOf(visit)));
  }

  /** Half is enough if only addresses differ, since one of two can be mistyped. */
  private boolean listsMost(Visit by, List<EtcdMember> members) {
    Cluster cluster = named.cluster();
    List<String> names = cluster.etcdHosts().stream().map(cluster::memberOf).toList();
    long twice = 2 * named.countListed(by, members);
    return twice > names.size()
        || (twice == names.size()
            && members.size() == names.size()
            && members.stream().map(EtcdMember::name).toList().containsAll(names));
  }

  /** {@return whether another named host has a cluster with as good a claim} */
  private boolean contests(Visit rival, Visit visit) {
    return !named.at(rival).isEmpty()
        && named.hasItsName(rival)
        && !named.isCalledForeign(rival)
        && !rival.past().fenced()
        && !visit.isKinOf(rival)
        && canBeDescribed(rival)
        // The host with the record of this cluster's restore may be gone, and a survivor can have
        // moved.
        && !((visit.past().restored() || hasSuperseded(rival, visit))
            && listsMost(visit, visit.listed()))
        && !wasRestoredFrom(visit, rival)
        && !wasRestoredFrom(rival, visit);
  }

  private boolean hasSuperseded(Visit later, Visit earlier) {
    return findSuperseding(later, earlier).findAny().isPresent();
  }

  /** {@return whether one cluster is the other's restore on the same hosts, and so no copy} */
  private boolean wasRestoredFrom(Visit later, Visit earlier) {
    return hasReplacedOnNamedHosts(later, earlier)
        || findSuperseding(later, earlier)
            .anyMatch(survivor ->
                earlier.listed().stream()
                    .anyMatch(one ->
                        survivor.hasMember(one.name()) && named.isAt(one, survivor.master())));
  }

  /**
   * {@return whether a named host has superseded a cluster whose majority is on named hosts too} It
   * makes no difference how many new masters the file has got since.
   */
  private boolean hasReplacedOnNamedHosts(Visit later, Visit earlier) {
    long described = named.countListed(earlier, earlier.listed());
    return described > 1
        && 2 * described > earlier.listed().size()
        && !named.at(later).isEmpty()
        && hasSuperseded(later, earlier);
  }

  /** {@return the hosts of the later cluster that have outlived a member of the earlier one} */
  private Stream<Visit> findSuperseding(Visit later, Visit earlier) {
    return kinOf(later).stream()
        .filter(survivor -> earlier.listed().stream().anyMatch(survivor::hasOutlived));
  }

  /** {@return whether a host in scope brings another one in} */
  private boolean admits(Visit by, Visit other) {
    Optional<EtcdMember> listed =
        listOf(by).stream().filter(one -> named.isAt(one, other.master())).findFirst();
    if (other.isKinOf(by)) {
      boolean hasLeft =
          by.entry().filter(other::hasOutlived).isPresent()
              && named.strangersOf(other).equals(other.listed());
      return !hasLeft && (listed.isPresent() || !named.at(other).isEmpty());
    }
    if (listed.isEmpty() || (named.isCalledForeign(other) && other.reach() == Visit.Reach.SEEN)) {
      return false;
    }
    boolean itsName =
        (!listed.get().started() && !other.hasData())
            || MemberNames.fits(other.member().orElse(""), listed.get().name());
    // Such a member has lost its data, or has founded a cluster of its own on this one's hosts.
    return itsName
        && (named.strangersOf(other).stream()
                .allMatch(one -> other.hasMember(one.name()) || isAmong(one, listOf(by)))
            || (!by.hasData()
                && other.listed().stream()
                    .anyMatch(one -> by.hasMember(one.name()) && named.isAt(one, by.master()))));
  }

  private static boolean isAmong(EtcdMember member, List<EtcdMember> others) {
    return others.stream()
        .anyMatch(
            one -> one.name().equals(member.name()) && one.peerUrls().equals(member.peerUrls()));
  }

  /** {@return this host, and the others with data of its cluster} */
  List<Visit> kinOf(Visit visit) {
    return visits.stream().filter(other -> other.equals(visit) || other.isKinOf(visit)).toList();
  }

  boolean hasOtherUid(Visit visit) {
    return Visit.differ(
        visit.past().uid(),
        named
            .cluster()
            .settings()
            .section("backup")
            .optional("clusterUid")
            .map(uid -> uid.toLowerCase(Locale.ROOT)));
  }
}
