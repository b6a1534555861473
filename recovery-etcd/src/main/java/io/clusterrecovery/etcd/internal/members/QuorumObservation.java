package io.clusterrecovery.etcd.internal.members;

import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.MemberName;
import io.clusterrecovery.etcd.internal.client.EtcdClient.EndpointStatus;
import io.clusterrecovery.etcd.internal.memberdata.SurvivorData;
import io.clusterrecovery.etcd.internal.storage.WalHead;
import java.net.URI;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * The observed state of a cluster that is to be restored.
 *
 * @param members what was seen of every member
 * @param status what the survivor's etcd reports, if it answers
 * @param source where the member list is from
 * @param highestRevision the highest revision that any member reports; 0 if none answers
 * @param clusterIds the cluster's id by the ids of members, as far as the look has read it
 */
public record QuorumObservation(
    List<MemberEvidence> members,
    Optional<EndpointStatus> status,
    Source source,
    long highestRevision,
    Map<String, String> clusterIds) {
  /** An observation without the cluster's id. */
  public QuorumObservation(
      List<MemberEvidence> members,
      Optional<EndpointStatus> status,
      Source source,
      long highestRevision) {
    this(members, status, source, highestRevision, Map.of());
  }

  /** Where a member list is from. */
  public enum Source {
    /** The survivor's etcd, as it is now. */
    ETCD("the survivor's etcd"),
    /** The survivor's etcd, when this run looked first. */
    THIS_RUN("the survivor's etcd when this run started"),
    /** The survivor's own database, read from its file. */
    OWN_DATA("the survivor's own data, because etcd does not answer"),
    /** The snapshot: members may have come and gone since. */
    SNAPSHOT("the snapshot, because etcd does not answer");

    private final String words;

    Source(String words) {
      this.words = words;
    }

    @Override
    public String toString() {
      return words;
    }
  }

  /** {@return a member that only the caller has named} Its name stands in for its id. */
  static EtcdMember assumed(String name, URI peerUrl) {
    return new EtcdMember(name, name, List.of(peerUrl), List.of(), EtcdMember.Role.VOTER);
  }

  /** {@return whether the list has members that joined after its snapshot} */
  public boolean hasAssumedMembers() {
    return source == Source.SNAPSHOT
        && members.stream()
            .map(MemberEvidence::member)
            .anyMatch(m -> m.id().equals(m.name()) && m.clientUrls().isEmpty());
  }

  /** The members, unless nobody but the snapshot has named them. */
  public List<EtcdMember> listed() {
    return source == Source.SNAPSHOT
        ? List.of()
        : members.stream().map(MemberEvidence::member).toList();
  }

  /** {@return the members that are down, and were not found on a host of theirs} */
  public List<EtcdMember> lost() {
    return members.stream()
        .filter(m -> m.isProvenDown() && !m.host().hasMember())
        .map(MemberEvidence::member)
        .toList();
  }

  /** {@return this observation, with more that is known of each member} */
  public QuorumObservation with(UnaryOperator<MemberEvidence> more) {
    return new QuorumObservation(
        members.stream().map(more).toList(), status, source, highestRevision, clusterIds);
  }

  /**
   * {@return this observation with the cluster's id, if a running etcd has not shown it} The log
   * names the cluster, also beside a damaged database.
   *
   * @param owner finds the ids in the survivor's log
   */
  public QuorumObservation withClusterIds(SurvivorData own, Supplier<Optional<WalHead>> owner) {
    List<EtcdMember> listed =
        own instanceof SurvivorData.Unread unread && unread.damaged()
            ? members.stream().map(MemberEvidence::member).toList()
            : own.members();
    // Data that does not tell its voters may list the members of an earlier cluster.
    if (!clusterIds.isEmpty()
        || listed.isEmpty()
        || (own instanceof SurvivorData.Read && !own.votersUnknown().isEmpty())) {
      return this;
    }
    Map<String, String> ids =
        owner.get().map(head -> DirectRules.clusterIds(head, listed)).orElse(Map.of());
    return new QuorumObservation(members, status, source, highestRevision, ids);
  }

  public List<String> names() {
    return members.stream().map(m -> MemberName.label(m.member())).toList();
  }

  /** The one that a caller means: of several by one name the one that votes, not a former one. */
  public Optional<MemberEvidence> named(String name) {
    return members.stream()
        .filter(m -> MemberName.means(name, m.member()))
        .min(Comparator.comparing(m -> !m.member().votes()));
  }
}
