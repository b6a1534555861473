package io.clusterrecovery.etcd.internal.history;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.Urls;
import io.clusterrecovery.internal.shared.net.IpAddresses;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import io.clusterrecovery.internal.shared.text.ShortList;
import java.net.URI;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Whether another cluster depends on a host that a change would take: pure functions of what was
 * seen. A person can give up a second history of their own masters, but not a neighbour's member.
 *
 * <p>The peers tell these two apart. Authority and UID do not, because a copy from a backup has
 * both.
 *
 * <p>A host is in use if its etcd has peers in another cluster, even if stopped. One that is none
 * of our masters is also in use if it runs the only etcd of another cluster, or the members in its
 * data of another cluster cannot be read. A former master's data is known by its cluster id, by the
 * record of a restore, or by a peer that is one of our masters. While the old cluster serves, only
 * such a peer counts, because that cluster could be the original of a restored copy.
 *
 * @param masters the cluster's masters with the names of their members, also silent or empty ones
 */
public record InUseRules(List<HostHistory> hosts, List<MasterIdentity> masters) {
  private static final String CHECK = "Check that this is the right host. ";
  private static final String FREE =
      "stop etcd there, and move its data directory aside; with kubeadm, also run 'kubeadm reset'. Then plan again.";

  /** {@return the refusals of a change that keeps this member's history} */
  public List<Refusal> beside(MemberHistory through) {
    List<MemberHistory> all = historiesOf(host -> true).toList();
    List<MemberHistory> sharing = Histories.sidesFrom(through, all).get(0).members();
    Side kept = new Side(sharing);
    if (sharing.stream().allMatch(one -> one.members().isEmpty())) {
      return List.of();
    }
    return hosts.stream()
        .filter(host -> host.part() != KnownHost.Part.STAYS)
        .flatMap(host ->
            host
                .history()
                .filter(
                    one -> !sharing.contains(one) && mayBeNeeded(one) && !isLeftBehind(one, kept))
                .flatMap(one -> judge(host, one, kept))
                .stream())
        .distinct()
        .toList();
  }

  /**
   * {@return the refusals of new hosts, if no host that stays has a member list} That is so before
   * a restore on an empty host.
   */
  public List<Refusal> besideOnly() {
    if (masters.isEmpty()
        || historiesOf(host -> host.part() == KnownHost.Part.STAYS)
            .anyMatch(one -> !one.members().isEmpty())) {
      return List.of();
    }
    return historiesOf(host -> host.part() == KnownHost.Part.IS_NEW)
        .filter(one -> mayBeNeeded(one) && !peersOf(one).isEmpty())
        .filter(one ->
            peersOf(one).stream()
                .noneMatch(peer -> masters.stream().anyMatch(master -> isOf(master, peer))))
        .map(one -> refuseMember(one, ""))
        .toList();
  }

  private Optional<Refusal> judge(HostHistory host, MemberHistory one, Side kept) {
    // A master whose peers are all learners is a cluster by itself, which a person can give up.
    if (peersOf(one).stream().anyMatch(peer -> peer.votes() || !isDescribed(one))) {
      return hasOurPeers(one, kept)
          ? Optional.empty()
          : Optional.of(refuseMember(one, adviseIfReplaced(one, kept)));
    }
    if (isDescribed(one) || one.entry().filter(own -> isOurs(own, kept)).isPresent()) {
      return Optional.empty();
    }
    if (one.members().isEmpty() && (host.unread().isPresent() || !one.isStopped())) {
      return Optional.of(
          new Refusal(
              Code.FILE_UNREADABLE,
              "%s has the etcd data of another cluster, and the SDK cannot tell whether that has further members: %s."
                  .formatted(one.name(), host.unread().orElse("etcd runs, and does not list them")),
              CHECK + "If no cluster needs it, " + FREE));
    }
    return one.serves() && !new Side(List.of(one)).isFoundedEmptyBeside(kept)
        ? Optional.of(
            new Refusal(
                Code.MEMBER_ALREADY_THERE,
                "%s is in use: it runs the only etcd of another cluster.".formatted(one.name()),
                CHECK + "If nobody needs that cluster, " + FREE))
        : Optional.empty();
  }

  private static boolean mayBeNeeded(MemberHistory one) {
    return one.serves() || !(one.isFenced() || one.isBlank() || one.hasRemoved(one));
  }

  /**
   * A member that serves was not left behind: a copy's restore, too, records the original's
   * members.
   */
  private static boolean isLeftBehind(MemberHistory one, Side kept) {
    return !one.serves()
        && !Histories.areOtherClusters(one.identity(), kept.identity())
        && ((one.clusterId().isPresent() && one.clusterId().equals(kept.clusterId()))
            || kept.members().stream()
                .flatMap(member -> member.restores().stream())
                .anyMatch(past -> past.supersedes(one)));
  }

  /**
   * Masters come and go, so one common peer is enough. Another Kubernetes cluster needs more,
   * because it can have got the names and addresses of dead masters.
   */
  private boolean hasOurPeers(MemberHistory one, Side kept) {
    List<EtcdMember> peers = peersOf(one);
    if (!Histories.areOtherClusters(one.identity(), kept.identity())) {
      return peers.stream()
          .anyMatch(peer -> isOurs(peer, kept) || (isDescribed(one) && isAtMaster(peer)));
    }
    return peers.stream().allMatch(peer -> isOurs(peer, kept))
        || kept.members().stream()
            .flatMap(member -> member.entry().stream())
            .anyMatch(own -> peers.stream().anyMatch(peer -> isSameMaster(peer, own)));
  }

  /** A master that is silent or empty shows no entry to compare, so name and address count. */
  private boolean isAtMaster(EtcdMember peer) {
    return masters.stream()
        .anyMatch(master ->
            master.names().contains(peer.name())
                && (master.isAt(peer.peerUrls()) || master.isAt(peer.clientUrls())));
  }

  private boolean isOurs(EtcdMember peer, Side kept) {
    return Stream.concat(
            kept.members().stream().flatMap(one -> one.members().stream()),
            described().flatMap(one -> one.entry().stream()))
        .anyMatch(ours -> isSameMaster(peer, ours));
  }

  /**
   * A restore changes the ids. A member has no name until it has started (etcd's rpc.proto,
   * Member).
   */
  private static boolean isSameMaster(EtcdMember one, EtcdMember other) {
    return one.id().equals(other.id())
        || isSameButForPeerUrl(one, other)
        || (!Collections.disjoint(one.peerUrls(), other.peerUrls())
            && (one.name().equals(other.name()) || !one.started() || !other.started()));
  }

  /**
   * A restore by hand stores localhost as the peer URL. The start publishes name and client URLs.
   */
  private static boolean isSameButForPeerUrl(EtcdMember one, EtcdMember other) {
    return Stream.of(one, other)
            .anyMatch(member -> member.peerUrls().stream().allMatch(Urls::isLoopback))
        && one.name().equals(other.name())
        && one.clientUrls().stream()
            .anyMatch(url ->
                !IpAddresses.isOfEveryHost(Urls.host(url)) && other.clientUrls().contains(url));
  }

  /** Many clusters have the same names, so these count only for a member without an IP address. */
  private static boolean isOf(MasterIdentity master, EtcdMember peer) {
    return master.isAt(peer.peerUrls())
        || (master.names().contains(peer.name())
            && peer.peerUrls().stream()
                .allMatch(url -> IpAddresses.parseHost(Urls.host(url)).isEmpty()));
  }

  private static List<EtcdMember> peersOf(MemberHistory one) {
    return one.members().stream().filter(entry -> !one.entry().equals(Optional.of(entry))).toList();
  }

  private boolean isDescribed(MemberHistory one) {
    return described().anyMatch(one::equals);
  }

  private Stream<MemberHistory> described() {
    return historiesOf(host -> host.part() != KnownHost.Part.IS_NEW);
  }

  private Stream<MemberHistory> historiesOf(Predicate<HostHistory> which) {
    return hosts.stream().filter(which).flatMap(host -> host.history().stream());
  }

  /** Only a person can tell the returned old cluster from the original of a restored copy. */
  private String adviseIfReplaced(MemberHistory one, Side kept) {
    return kept.superseding(new Side(List.of(one)))
        .filter(any -> isDescribed(one))
        .map(past ->
            "The restore of run %s was made to replace that cluster. If it is your old cluster, and not the original of a copy, switch off its other hosts, and plan again. "
                .formatted(past.record().run()))
        .orElse("");
  }

  private Refusal refuseMember(MemberHistory one, String firstAdvice) {
    List<String> peers =
        peersOf(one).stream()
            .flatMap(peer -> peer.peerUrls().stream())
            .map(URI::toString)
            .sorted()
            .toList();
    return new Refusal(
        Code.MEMBER_ALREADY_THERE,
        "%s is in use: its %setcd is a member of another cluster, together with %s."
            .formatted(one.name(), one.isStopped() ? "stopped " : "", ShortList.of(peers, 3)),
        CHECK
            + firstAdvice
            + (isDescribed(one)
                ? "If your master has lost that address, leave it out of the site file, and remove its member with 'etcdctl member remove'. "
                : "")
            + "To use this host, take it out of the other cluster, "
            + FREE);
  }
}
