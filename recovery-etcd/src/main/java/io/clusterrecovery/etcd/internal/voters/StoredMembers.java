package io.clusterrecovery.etcd.internal.voters;

import io.clusterrecovery.FailureText;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.EtcdMember.Role;
import io.clusterrecovery.etcd.internal.Urls;
import io.clusterrecovery.etcd.internal.storage.BoltBucket;
import io.clusterrecovery.etcd.internal.storage.BoltFile;
import io.clusterrecovery.etcd.internal.storage.BoltPages;
import io.clusterrecovery.etcd.internal.storage.BoltSource;
import io.clusterrecovery.etcd.internal.storage.LocalBytes;
import io.clusterrecovery.etcd.internal.storage.SmallBucket;
import java.io.IOException;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The members that etcd's data names, and who of them votes.
 *
 * @param named the members, former ones too
 * @param removed the ids of members that were removed
 * @param stored the membership in the database, which may be older than the cluster
 * @param membership who votes; empty if the data does not tell
 * @param why why it does not, as a sentence without its end; empty if it does
 */
public record StoredMembers(
    List<EtcdMember> named,
    Set<String> removed,
    Optional<ConfState> stored,
    Optional<ConfState> membership,
    String why) {

  /** Copies list and set. */
  public StoredMembers {
    named = List.copyOf(named);
    removed = Set.copyOf(removed);
  }

  /** Reads the members from these buckets of a database. */
  public static StoredMembers of(
      SmallBucket members, SmallBucket membersRemoved, SmallBucket meta) {
    List<EtcdMember> named = SnapshotMembers.of(members);
    Optional<ConfState> stored = Optional.empty();
    String why = "the database does not store it";
    Optional<byte[]> json = meta.value("confState");
    if (json.isPresent()) {
      try {
        stored = Optional.of(ConfState.of(json.get()));
      } catch (IOException e) {
        why = FailureText.of(e);
      }
    }
    Optional<ConfState> membership = VoterRules.byDatabase(stored, named);
    Set<String> removed =
        membersRemoved.entries().keySet().stream()
            .map(id -> id.replaceFirst("^0+", ""))
            .collect(Collectors.toSet());
    return new StoredMembers(named, removed, stored, membership, membership.isPresent() ? "" : why);
  }

  public static StoredMembers in(Path snapshot) throws IOException {
    try (FileChannel channel = FileChannel.open(snapshot, StandardOpenOption.READ)) {
      BoltSource source = new LocalBytes(channel);
      BoltFile file = BoltFile.open(source, source.size());
      List<BoltBucket> buckets = BoltBucket.all(file, new BoltPages(file));
      return of(buckets, file);
    }
  }

  public static StoredMembers of(List<BoltBucket> buckets, BoltFile file) throws IOException {
    return of(
        SmallBucket.in("members", buckets, file),
        SmallBucket.in("members_removed", buckets, file),
        SmallBucket.in("meta", buckets, file));
  }

  /** The same members, where more than the database told who votes. */
  public StoredMembers told(List<EtcdMember> members, ConfState voting) {
    return new StoredMembers(members, removed, stored, Optional.of(voting), "");
  }

  /** The same members, some by other names or URLs. */
  public StoredMembers renamed(UnaryOperator<EtcdMember> change) {
    return new StoredMembers(named.stream().map(change).toList(), removed, stored, membership, why);
  }

  /** The same members, where nothing more could be asked. */
  public StoredMembers untold(String reason) {
    return new StoredMembers(named, removed, stored, Optional.empty(), reason);
  }

  /**
   * {@return the members with the votes that they have; former ones have none, and are there as far
   * as they have URLs of their own}
   */
  public List<EtcdMember> members() {
    if (membership.isEmpty()) {
      return SnapshotMembers.eachOnce(named);
    }
    List<EtcdMember> current = new ArrayList<>(current(named.stream()));
    membership.get().voters().stream()
        .filter(id -> !ids().contains(id))
        .sorted()
        .map(id -> new EtcdMember(id, "", List.of(), List.of(), Role.VOTER))
        .forEach(current::add);
    return withFormer(current, named);
  }

  /**
   * Gives the members of a living etcd's list the votes that they have: etcd 3.5.0 and 3.6 list
   * what their database names, former members too. One that is not named here has come since.
   */
  public List<EtcdMember> corrected(List<EtcdMember> listed) {
    if (membership.isEmpty()) {
      return listed;
    }
    List<EtcdMember> current = new ArrayList<>();
    listed.forEach(
        m -> current.addAll(ids().contains(m.id()) ? current(Stream.of(m)) : List.of(m)));
    return withFormer(current, listed);
  }

  /** {@return the ids of all that are named} */
  public Set<String> ids() {
    return named.stream().map(EtcdMember::id).collect(Collectors.toSet());
  }

  private List<EtcdMember> current(Stream<EtcdMember> members) {
    ConfState voting = membership.orElseThrow();
    return members
        .filter(m -> voting.ids().contains(m.id()))
        .map(m -> as(m, voting.voters().contains(m.id()) ? Role.VOTER : Role.LEARNER))
        .toList();
  }

  private static EtcdMember as(EtcdMember member, Role role) {
    return new EtcdMember(member.id(), member.name(), member.peerUrls(), member.clientUrls(), role);
  }

  /**
   * Former members have no vote any more; but one that lives is a second cluster beside this. A new
   * member often takes over a former one's peer URL; what is left of the former one is its client
   * URL.
   */
  public static List<EtcdMember> withFormer(
      List<EtcdMember> members, List<EtcdMember> snapshotted) {
    Set<URI> taken = new HashSet<>();
    members.forEach(m -> taken.addAll(m.peerUrls()));
    members.forEach(m -> taken.addAll(m.clientUrls()));
    List<EtcdMember> all = new ArrayList<>(members);
    snapshotted.stream()
        .filter(s -> members.stream().noneMatch(m -> m.id().equals(s.id())))
        .map(s -> formerly(s, taken))
        .filter(s -> !s.peerUrls().isEmpty() || !s.clientUrls().isEmpty())
        .forEach(all::add);
    return all;
  }

  /**
   * {@return whether a member that has never started has taken the peer URL of a former one} Of the
   * former one, {@link #withFormer} has left the client URL, which is at the same host.
   */
  public static boolean succeeds(EtcdMember member, EtcdMember former) {
    List<String> hosts = former.clientUrls().stream().map(Urls::host).toList();
    return !member.started()
        && former.peerUrls().isEmpty()
        && member.peerUrls().stream().map(Urls::host).anyMatch(hosts::contains);
  }

  /** A former member: without a vote, and without URLs that others have now. */
  public static EtcdMember formerly(EtcdMember member, Set<URI> taken) {
    return new EtcdMember(
        member.id(),
        member.name(),
        without(member.peerUrls(), taken),
        without(member.clientUrls(), taken),
        Role.LEARNER);
  }

  private static List<URI> without(List<URI> urls, Set<URI> taken) {
    return urls.stream().filter(url -> !taken.contains(url)).toList();
  }
}
