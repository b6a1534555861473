package io.clusterrecovery.etcd.internal.members;

import io.clusterrecovery.etcd.ClusterIdentity;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.voters.StoredMembers;
import java.net.URI;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The one list of addresses at which another member of the cluster may run, and the rule for whose
 * answer counts there. A place can forbid a restore or a growth, and never permits a change of its
 * host. {@link PlaceObserver} asks them.
 *
 * <p>What counts at a place depends on its kind:
 *
 * <ul>
 *   <li>A lost member: any etcd refuses the restore. Once restored data serves, an etcd stops the
 *       run unless it is shown to be another cluster's.
 *   <li>A fenced master that joins again: any etcd that runs in spite of the fence; later, a member
 *       with quorum.
 *   <li>An address that a master's member had, and that its host lacks: an etcd that is not shown
 *       to be another cluster's.
 *   <li>A member that was removed, or that an earlier restore has dropped: a member with quorum.
 *       The plan warns of one without.
 * </ul>
 *
 * <p>An etcd shows its cluster by its member id, its cluster id, and the UID of {@code
 * kube-system}. A restore by hand gives new ids, so an etcd with writes also counts as ours if it
 * has the old member's name, no other UID, and no peer outside our masters' addresses. A new etcd
 * at a dropped member's peer URL can get that member's id, which misleads if the restore did not
 * know the old cluster's id.
 *
 * @param present the members that may run: the survivor, or the whole restored cluster
 */
public record Places(List<Place> all, List<EtcdMember> present, Marks marks) {

  public static final Places NONE =
      new Places(
          List.of(),
          List.of(),
          new Marks(Set.of(), Map.of(), Optional.empty(), List.of(), List.of()));

  /** Drops the URLs that a present member has taken over, and the places that have none left. */
  public Places {
    List<EtcdMember> running = List.copyOf(present);
    Set<URI> taken = running.stream().flatMap(Places::urls).collect(Collectors.toSet());
    all =
        all.stream()
            .filter(place -> running.stream().noneMatch(now -> isSameMember(now, place.member())))
            .map(place -> without(taken, place))
            .filter(place -> urls(place.member()).findAny().isPresent())
            .toList();
    present = running;
  }

  /**
   * The facts that tell this cluster's members from strangers.
   *
   * @param formerIds the ids of old members besides those of the places
   * @param clusterIds the cluster's id by the ids of members, as far as it is known
   * @param reassigned the addresses of masters that lead to another cluster by now. Nothing there
   *     counts
   * @param foreign the addresses that the person calls another cluster's. That word explains an
   *     open port, but an answer with a member's id only as {@link #judge} says
   */
  public record Marks(
      Set<String> formerIds,
      Map<String, String> clusterIds,
      Optional<ClusterIdentity> kubernetes,
      List<String> reassigned,
      List<String> foreign) {}

  /**
   * An etcd's own account of itself.
   *
   * @param members asks for its members, and gives nothing if that fails
   */
  record Answer(
      String memberId,
      String clusterId,
      boolean hasLeader,
      Optional<ClusterIdentity> kubernetes,
      Supplier<Optional<List<EtcdMember>>> members) {
    /** The answer of an etcd whose members would prove nothing. */
    Answer(
        String memberId,
        String clusterId,
        boolean hasLeader,
        Optional<ClusterIdentity> kubernetes) {
      this(memberId, clusterId, hasLeader, kubernetes, () -> Optional.of(List.of()));
    }
  }

  /** {@return this list with only some of its places} */
  public Places only(Predicate<Place> wanted) {
    Set<String> ids = new HashSet<>(marks.formerIds());
    all.forEach(place -> ids.add(place.member().id()));
    return new Places(
        all.stream().filter(wanted).toList(),
        present,
        new Marks(
            ids, marks.clusterIds(), marks.kubernetes(), marks.reassigned(), marks.foreign()));
  }

  /** {@return this list while these members may run too} */
  public Places beside(List<EtcdMember> members) {
    return new Places(all, Stream.concat(present.stream(), members.stream()).toList(), marks);
  }

  /**
   * {@return what an answer at a place shows} Equal ids can deceive, since etcd derives a founder's
   * from its peer URLs and the cluster's token (etcdserver/api/membership, member.go and
   * cluster.go). So can different ones: each restore of a snapshot gives new ids, and keeps the
   * UID. If nothing but a dropped member's id speaks for this cluster, the person's word decides.
   *
   * @param calledForeign tells whether the person calls that address another cluster's
   */
  Place.Sign judge(Place place, Answer answer, BooleanSupplier calledForeign) {
    String id = answer.memberId();
    if (isSuccessor(place, id)) {
      return Place.Sign.NONE;
    }
    Optional<Boolean> sameUid =
        marks.kubernetes().flatMap(own -> answer.kubernetes().map(own::equals));
    boolean known =
        (marks.formerIds().contains(id)
                || all.stream().anyMatch(one -> one.member().id().equals(id)))
            && marks.clusterIds().getOrDefault(id, answer.clusterId()).equals(answer.clusterId());
    Place.Sign ours = answer.hasLeader() ? Place.Sign.QUORUM : Place.Sign.MEMBER;
    if (known && sameUid.orElse(true)) {
      boolean onlyById = sameUid.isEmpty() && !marks.clusterIds().containsKey(id);
      return onlyById && place.kind() == Place.Kind.DROPPED && calledForeign.getAsBoolean()
          ? Place.Sign.STRANGER
          : ours;
    }
    if (!marks.kubernetes().equals(answer.kubernetes())) {
      return Place.Sign.STRANGER;
    }
    Place.Sign other = sameUid.isPresent() ? Place.Sign.UNIDENTIFIED : Place.Sign.STRANGER;
    return answer
        .members()
        .get()
        .map(members -> isRestoredAt(place, id, members) ? ours : other)
        .orElse(Place.Sign.UNIDENTIFIED);
  }

  /**
   * {@return whether a cluster looks like a restore by hand on the old hosts} That keeps name and
   * address. A neighbour that has got both of them has peers elsewhere.
   */
  private boolean isRestoredAt(Place place, String id, List<EtcdMember> members) {
    List<EtcdMember> masters =
        Stream.concat(all.stream().map(Place::member), present.stream()).toList();
    return members.stream()
            .anyMatch(one -> one.id().equals(id) && one.name().equals(place.member().name()))
        && members.stream()
            .allMatch(one ->
                one.id().equals(id) || masters.stream().anyMatch(master -> shareUrl(one, master)));
  }

  private static boolean shareUrl(EtcdMember one, EtcdMember other) {
    return !Collections.disjoint(urls(one).toList(), urls(other).toList());
  }

  /**
   * {@return whether a present member with this id has taken a place over} A copy of a disk has the
   * id of its original, so the place's own id is never a successor's.
   */
  boolean isSuccessor(Place place, String memberId) {
    return !place.member().id().equals(memberId)
        && present.stream().anyMatch(member -> member.id().equals(memberId));
  }

  /** {@return a member's peer URLs, then its client URLs} */
  public static Stream<URI> urls(EtcdMember member) {
    return Stream.concat(member.peerUrls().stream(), member.clientUrls().stream());
  }

  private static boolean isSameMember(EtcdMember one, EtcdMember other) {
    return one.id().equals(other.id()) && !Collections.disjoint(one.peerUrls(), other.peerUrls());
  }

  private static Place without(Set<URI> taken, Place place) {
    EtcdMember old = place.member();
    EtcdMember left = StoredMembers.formerly(old, taken);
    return new Place(
        place.kind(),
        place.label(),
        new EtcdMember(old.id(), old.name(), left.peerUrls(), left.clientUrls(), old.role()),
        place.login());
  }
}
