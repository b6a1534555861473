package io.clusterrecovery.etcd.internal.diagnosis;

import io.clusterrecovery.etcd.Cause;
import io.clusterrecovery.etcd.ClusterIdentity;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.HostCommand;
import io.clusterrecovery.etcd.MemberHealth.Data;
import io.clusterrecovery.etcd.MemberHealth.Host;
import io.clusterrecovery.etcd.internal.client.EtcdClient;
import io.clusterrecovery.etcd.internal.health.ServiceState;
import io.clusterrecovery.etcd.internal.history.MemberHistory;
import io.clusterrecovery.etcd.internal.history.PastRestore;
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
   * @param applied the raft index of the database alone; {@code index} includes the log
   * @param restores the restores that are recorded on its host
   * @param complete whether each call to its etcd got an answer
   * @param stored whether the database was read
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
      Optional<EtcdClient.KeyHash> hash,
      long applied,
      List<PastRestore> restores,
      boolean complete,
      boolean stored) {

    /** A complete view of a database that has caught up with its log, and was never restored. */
    public View(
        Optional<WalHead> owner,
        List<EtcdMember> members,
        Set<String> removed,
        long index,
        long revision,
        Optional<String> identity,
        boolean bare,
        List<String> alarms,
        Optional<EtcdClient.KeyHash> hash) {
      this(
          owner, members, removed, index, revision, identity, bare, alarms, hash, index, List.of(),
          true, false);
    }

    View with(Optional<EtcdClient.KeyHash> now) {
      return new View(
          owner, members, removed, index, revision, identity, bare, alarms, now, applied, restores,
          complete, stored);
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

  /** {@return whether a call to its etcd has stayed without an answer} */
  boolean isIncomplete() {
    return view.filter(seen -> !seen.complete()).isPresent();
  }

  /** {@return its place in a history, by the name of its host; empty without data} */
  Optional<MemberHistory> history() {
    return view.map(
        seen ->
            new MemberHistory(
                name,
                state(),
                seen.owner(),
                seen.members(),
                Optional.of(seen.removed()).filter(ids -> seen.stored() || !ids.isEmpty()),
                seen.revision(),
                seen.identity().map(uid -> new ClusterIdentity("", uid)),
                seen.bare(),
                seen.restores()));
  }

  private MemberHistory.State state() {
    return switch (run) {
      case ANSWERS -> quorum ? MemberHistory.State.SERVES : MemberHistory.State.ANSWERS;
      case FENCED -> MemberHistory.State.FENCED;
      case STOPPED, NOT_INSTALLED -> MemberHistory.State.STOPPED;
      case RUNS, STARTING, CRASHES, UNKNOWN ->
          data.isBroken() ? MemberHistory.State.STOPPED : MemberHistory.State.RUNS;
    };
  }
}
