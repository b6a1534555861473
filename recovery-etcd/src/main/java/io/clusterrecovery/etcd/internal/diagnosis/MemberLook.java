package io.clusterrecovery.etcd.internal.diagnosis;

import io.clusterrecovery.etcd.Cause;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.HostCommand;
import io.clusterrecovery.etcd.MemberHealth.Data;
import io.clusterrecovery.etcd.MemberHealth.Host;
import io.clusterrecovery.etcd.internal.client.EtcdClient;
import io.clusterrecovery.etcd.internal.health.ServiceState;
import io.clusterrecovery.etcd.internal.storage.WalHead;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What was seen of one host and its member.
 *
 * @param member the name that its member should have
 * @param quorum whether a linearizable read has succeeded there
 * @param view what its etcd or its data says of the cluster
 * @param discard the commands that stop its etcd and move its data aside
 * @param causes what is wrong on the host, as far as no other host is needed to see that
 */
public record MemberLook(
    String name,
    String member,
    URI peerUrl,
    Host host,
    Run run,
    boolean quorum,
    Data data,
    Optional<View> view,
    ServiceState service,
    List<HostCommand> discard,
    List<Cause> causes,
    List<String> evidence) {

  /** Whether etcd runs. */
  public enum Run {
    /** It answers clients. */
    ANSWERS,
    /** It runs, and answers no client, as after a start without quorum. */
    RUNS,
    /** Its supervisor is about to start it, and no crash is known. */
    STARTING,
    CRASHES,
    STOPPED,
    FENCED,
    NOT_INSTALLED,
    UNKNOWN
  }

  /**
   * What a member knows.
   *
   * @param owner its member's and cluster's ids; empty if the log does not tell them
   * @param members the members; empty if the database cannot be read
   * @param removed the ids of removed members, if the database was read
   * @param identity the UID of {@code kube-system}
   * @param bare whether it has Kubernetes' first objects, and none of the platform's installer
   * @param hash the hash of its keys at a revision that all hashes of one look share
   */
  public record View(
      Optional<WalHead> owner,
      List<EtcdMember> members,
      Set<String> removed,
      long index,
      long revision,
      Optional<String> identity,
      boolean bare,
      List<String> alarms,
      Optional<EtcdClient.KeyHash> hash) {

    View with(Optional<EtcdClient.KeyHash> now) {
      return new View(owner, members, removed, index, revision, identity, bare, alarms, now);
    }
  }

  /** {@return the look at a host on which the SDK could not run commands} */
  public static MemberLook unseen(
      String name, String member, URI peerUrl, Host host, List<Cause> causes, String why) {
    return new MemberLook(
        name,
        member,
        peerUrl,
        host,
        Run.UNKNOWN,
        false,
        Data.UNKNOWN,
        Optional.empty(),
        ServiceState.UNKNOWN,
        List.of(),
        causes,
        List.of(why));
  }

  MemberLook with(Optional<View> now, List<Cause> more) {
    return new MemberLook(
        name,
        member,
        peerUrl,
        host,
        run,
        quorum,
        data,
        now,
        service,
        discard,
        Stream.concat(causes.stream(), more.stream()).toList(),
        evidence);
  }

  boolean runs() {
    return run == Run.ANSWERS || run == Run.RUNS;
  }

  List<EtcdMember> members() {
    return view.map(View::members).orElse(List.of());
  }

  Optional<String> id() {
    return view.flatMap(View::owner).map(WalHead::memberId);
  }

  long index() {
    return view.map(View::index).orElse(0L);
  }

  long revision() {
    return view.map(View::revision).orElse(0L);
  }

  /** {@return whether a list's entry is meant for this host, whatever data the host has} */
  boolean isMeantBy(EtcdMember entry) {
    return entry.name().equals(member) || entry.peerUrls().contains(peerUrl);
  }

  /** {@return whether this host's database records the removal of the other host's member} */
  boolean hasRemoved(MemberLook other) {
    return view.flatMap(own -> other.id().filter(own.removed()::contains)).isPresent();
  }

  /** {@return whether the other host's list gives this host's member a vote} */
  boolean isVoterOf(MemberLook other) {
    return other.members().stream()
        .anyMatch(entry -> entry.votes() && id().filter(entry.id()::equals).isPresent());
  }

  /** {@return whether this host's list has the member whose data the other host has} */
  boolean lists(MemberLook other) {
    return members().stream()
        .anyMatch(
            entry -> other.id().map(entry.id()::equals).orElseGet(() -> other.isMeantBy(entry)));
  }
}
