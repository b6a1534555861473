package io.clusterrecovery.site.internal.scope;

import io.clusterrecovery.Master;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.site.ClusterHost;
import io.clusterrecovery.site.ClusterHost.Role;
import io.clusterrecovery.site.internal.cluster.Cluster;
import io.clusterrecovery.site.internal.cluster.Visit;
import io.clusterrecovery.site.internal.cluster.Visit.Reach;
import io.clusterrecovery.site.internal.discovery.ClusterDiscovery;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Brings a site's entries in line with the hosts in scope. It never sees a hint. It asks no host.
 * In doubt a host stays, because it may have the newest data.
 *
 * @param addresses those of the members that the file lacks
 * @param listed the newest list on the hosts; empty if there is none, or they have several
 *     histories
 * @param vouched the hosts that the person has named besides the file's
 * @param retired the addresses of the hosts that were removed on purpose
 * @param saved the members of the newest backup, which can only confirm that list
 */
public record PresentMasters(
    Cluster cluster,
    List<Visit> visits,
    Map<EtcdMember, String> addresses,
    List<EtcdMember> listed,
    List<Visit> vouched,
    Set<String> retired,
    List<EtcdMember> saved) {
  /** So many members survive a loss. A smaller cluster still misses its silent masters. */
  private static final int ENOUGH = 3;

  /**
   * {@return all hosts} See {@link ClusterDescription#withPresentMasters(Collection, Collection)}.
   */
  List<ClusterHost> decide(Collection<String> named, Collection<Master> fresh) {
    if (cluster.etcdHosts().stream().anyMatch(this::leadsToAnother)) {
      // That is a mistake in the file, which diagnosis and plan name.
      return cluster.hosts();
    }
    List<ClusterHost> hosts = new ArrayList<>(cluster.hosts());
    for (EtcdMember member : candidates()) {
      Optional<ClusterHost> described = describe(member);
      Optional<ClusterHost> found =
          described.isPresent()
                  && cluster.etcdHosts().stream().noneMatch(host -> isHostOf(member, host, named))
              ? described.filter(host ->
                  named.contains(host.name())
                      || fresh.stream()
                          .noneMatch(master -> MasterIdentity.isSameHost(master, host.master())))
              : Optional.empty();
      found
          .filter(host ->
              !fresh.contains(host.master())
                  || hosts.stream().noneMatch(old -> old.name().equals(host.name())))
          .ifPresent(host -> add(host, member, hosts, named));
    }
    hosts.removeIf(host ->
        cluster.etcdHosts().contains(host)
            && !named.contains(host.name())
            && !named.contains(host.member())
            && !fresh.contains(host.master())
            && hasLeft(host, named));
    if (hosts.equals(cluster.hosts()) || hosts.stream().noneMatch(host -> host.runs(Role.ETCD))) {
      return cluster.hosts();
    }
    // New masters take the places of lost ones in this order.
    hosts.sort(Comparator.comparing(host -> !names(listed).contains(cluster.memberOf(host))));
    // A site names the records of all masters or of none. Without names, they are found by address.
    return hosts.stream().allMatch(host -> host.dns().isPresent() || !host.runs(Role.ETCD))
        ? hosts
        : hosts.stream()
            .map(host ->
                new ClusterHost(
                    host.master(),
                    host.member(),
                    host.roles(),
                    host.ssh(),
                    host.peerUrl(),
                    Optional.empty()))
            .toList();
  }

  private boolean leadsToAnother(ClusterHost host) {
    Visit visit = visit(host.master());
    return cluster.etcdHosts().stream()
        .anyMatch(other ->
            !MasterIdentity.isSameHost(other.master(), host.master())
                && visit.hasMember(cluster.memberOf(other)));
  }

  /** {@return the members that may be masters, the surest first} */
  private List<EtcdMember> candidates() {
    List<EtcdMember> all = new ArrayList<>(listed);
    for (Visit visit : vouched) {
      visit.peers().stream()
          .filter(member -> listed.isEmpty() || visit.hasMember(member.name()))
          .filter(member -> !(visit.past().fenced() && hasSuccessor(member)))
          .forEach(all::add);
    }
    if (listed.isEmpty()) {
      for (Visit visit : visits) {
        visit.listed().stream()
            .filter(member -> visit.live() || isSuccessor(visit) || mayBeSetUp(member))
            .forEach(all::add);
      }
    }
    return all;
  }

  /** Another member has its peer URL by now, so it could not join again. */
  private boolean hasSuccessor(EtcdMember member) {
    return listed.stream()
        .anyMatch(other ->
            other.started()
                && !other.name().equals(member.name())
                && other.peerUrls().equals(member.peerUrls()));
  }

  /** A host whose own list lacks it has left. */
  private boolean mayBeSetUp(EtcdMember member) {
    Visit visit = visit(member);
    return visit.reach() == Reach.NOT_SEEN
        || (visit.hasMember(member.name())
            && (visit.listed().isEmpty() || names(visit.listed()).contains(member.name())));
  }

  private boolean isSuccessor(Visit visit) {
    return visit.member().isPresent()
        && cluster.etcdHosts().stream().map(cluster::memberOf).noneMatch(visit::hasMember);
  }

  /**
   * A host takes the place of one with its name or address only if that is known to be outdated.
   */
  private void add(
      ClusterHost host, EtcdMember member, List<ClusterHost> hosts, Collection<String> named) {
    List<ClusterHost> rivals =
        hosts.stream()
            .filter(old ->
                old.name().equals(host.name())
                    || MasterIdentity.isSameHost(old.master(), host.master()))
            .toList();
    boolean current = listed.contains(member);
    boolean there = visit(member).hasMember(member.name());
    boolean outweighs =
        rivals.stream()
            .allMatch(old ->
                cluster.hosts().contains(old)
                    && (!keepsItsName(visit(old.master())) || !old.name().equals(host.name()))
                    && ((current && isNewerThanFile())
                        || (there
                            && (vouched.contains(visit(member))
                                || !old.name().equals(host.name())))));
    if (outweighs) {
      hosts.removeAll(rivals);
      // Two members cannot have one peer URL. In doubt both hosts stay, to compare their data.
      // Beside a serving cluster a named host stays too, so that the plan tells of its successor.
      hosts.removeIf(old ->
          cluster.hosts().contains(old)
              && !(named.contains(old.name()) && hasQuorum())
              && old.peerUrl().isPresent()
              && old.peerUrl().equals(host.peerUrl())
              && !visit(old.master()).details().locked()
              && ((current && isNewerThanFile()) || (there && visit(old.master()).lacksData())));
      hosts.add(host);
    }
  }

  /** A run must be able to end on the host that it has locked, and the person's word holds. */
  private boolean keepsItsName(Visit visit) {
    return visit.details().locked() || vouched.contains(visit);
  }

  /** The list of a member without quorum can be older than the file. */
  private boolean isNewerThanFile() {
    if (hasFencedMember()) {
      return hasQuorum();
    }
    Set<String> names = names(listed);
    // No member is added or removed without one of a majority.
    long agreeing =
        visits.stream()
            .filter(visit ->
                names(visit.listed()).equals(names) && names.stream().anyMatch(visit::hasMember))
            .count();
    return hasQuorum()
        || names.equals(names(saved))
        || agreeing * 2 > names.size()
        || cluster.etcdHosts().stream()
            .map(host -> visit(host.master()))
            .anyMatch(visit -> isSuccessor(visit) && names.stream().anyMatch(visit::hasMember));
  }

  /** A run has then begun to replace this list, so the file's hosts can have a later one. */
  private boolean hasFencedMember() {
    return visits.stream()
        .filter(visit -> visit.past().fenced())
        .flatMap(visit -> visit.entry().stream())
        .anyMatch(own -> listed.stream().anyMatch(member -> member.id().equals(own.id())));
  }

  private boolean hasQuorum() {
    return visits.stream().anyMatch(visit -> visit.details().quorum());
  }

  private boolean hasLeft(ClusterHost host, Collection<String> named) {
    Visit visit = visit(host.master());
    if (listed.isEmpty()
        || visit.details().locked()
        || listed.stream()
            .anyMatch(member ->
                isHostOf(member, host, named) || member.name().equals(cluster.memberOf(host)))) {
      return false;
    }
    if (retired.contains(host.master().address())) {
      return true;
    }
    long voters = listed.stream().filter(member -> member.votes() && member.started()).count();
    boolean replaced = voters >= cluster.etcdHosts().size() - retired.size();
    return switch (visit.reach()) {
      case SEEN -> replaced && (hasQuorum() || !visit.lacksData());
      case NOT_SEEN -> replaced && isNewerThanFile();
      // A successor would need the name of a silent master in DNS.
      case SILENT ->
          isNewerThanFile() && (replaced || (voters >= ENOUGH && !cluster.hasPeerNames()));
    };
  }

  /** {@return whether the file's entry still stands for a member} */
  private boolean isHostOf(EtcdMember member, ClusterHost host, Collection<String> named) {
    Visit visit = visit(host.master());
    boolean there =
        isAt(member, host)
            || (addresses.containsKey(member)
                && MasterIdentity.isSameAddress(host.master().address(), addresses.get(member)));
    if (!member.name().equals(cluster.memberOf(host))) {
      return there && (!member.started() || hasOwnNames(named));
    }
    // The file can have another address of the same host, or the new one of a host that has moved.
    Visit other = visit(member);
    return there
        || !addresses.containsKey(member)
        || (visit.hasMember(member.name())
            && (other.reach() != Reach.SEEN || other.listed().equals(visit.listed())));
  }

  /** A file may call all members by other names than etcd does, such as by those of their hosts. */
  private boolean hasOwnNames(Collection<String> named) {
    List<ClusterHost> described = cluster.etcdHosts();
    boolean same =
        !listed.isEmpty()
            && listed.stream()
                .allMatch(member -> described.stream().anyMatch(host -> isAt(member, host)));
    return described.stream().map(cluster::memberOf).noneMatch(names(listed)::contains)
        && described.stream()
            .anyMatch(host ->
                (same && named.contains(host.name()))
                    || (isSuccessor(visit(host.master()))
                        && visit(host.master()).node().filter(host.name()::equals).isPresent()));
  }

  /**
   * A name in a peer URL moves to a successor, so an address in the member's other URLs outweighs
   * it.
   */
  public static boolean isAt(EtcdMember member, ClusterHost host) {
    MasterIdentity identity = MasterIdentity.of(host.master());
    return identity.isAt(member.peerUrls())
        || identity.isAt(member.clientUrls())
        || host.peerUrl()
            .filter(member.peerUrls()::contains)
            .filter(url ->
                MasterIdentity.dnsNameOf(url).isEmpty()
                    || ClusterDiscovery.address(member, any -> Optional.empty()).isEmpty())
            .isPresent();
  }

  private Optional<ClusterHost> describe(EtcdMember member) {
    String address = addresses.get(member);
    if (address == null) {
      return Optional.empty();
    }
    Visit visit = visit(member);
    Set<Role> roles =
        cluster.etcdHosts().stream()
            .flatMap(host -> host.roles().stream())
            .collect(Collectors.toSet());
    String called =
        member.started()
            ? nameOf(member, cluster)
            : visit
                .member()
                .map(cluster.platform()::masterName)
                .or(visit::node)
                .orElse(nameOf(member, cluster));
    boolean byNode =
        cluster.platform().namesMembersFreely()
            && roles.contains(Role.API)
            && visit.hasMember(member.name());
    Master master = new Master(byNode ? visit.node().orElse(called) : called, address);
    Optional<URI> peerUrl = member.peerUrls().stream().findFirst();
    Optional<String> dns =
        cluster.etcdHosts().stream()
            .filter(old ->
                old.name().equals(master.name())
                    || MasterIdentity.isSameHost(old.master(), master)
                    || (peerUrl.isPresent() && old.peerUrl().equals(peerUrl)))
            .sorted(Comparator.comparing(old -> !old.peerUrl().equals(peerUrl)))
            .flatMap(old -> old.dns().stream())
            .findFirst();
    return Optional.of(
        new ClusterHost(
            master,
            called,
            roles,
            cluster.connections().target(visit.reach() == Reach.SEEN ? visit.master() : master),
            peerUrl,
            dns));
  }

  static String nameOf(EtcdMember member, Cluster cluster) {
    return member.started()
        ? cluster.platform().masterName(member.name())
        : "member-" + member.id();
  }

  private Visit visit(EtcdMember member) {
    return visit(new Master(nameOf(member, cluster), addresses.getOrDefault(member, "")));
  }

  private Visit visit(Master master) {
    return visits.stream()
        .filter(visit -> MasterIdentity.isSameHost(visit.master(), master))
        .findFirst()
        .orElse(Visit.without(master, Reach.SILENT));
  }

  private static Set<String> names(List<EtcdMember> members) {
    return members.stream().map(EtcdMember::name).collect(Collectors.toSet());
  }
}
