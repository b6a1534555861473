package io.clusterrecovery.etcd.internal.diagnosis;

import io.clusterrecovery.etcd.Cause;
import io.clusterrecovery.etcd.ClusterIdentity;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.MemberHealth;
import io.clusterrecovery.etcd.MemberHealth.Data;
import io.clusterrecovery.etcd.MemberHealth.Host;
import io.clusterrecovery.etcd.internal.client.EtcdClient;
import io.clusterrecovery.etcd.internal.history.MemberHistory;
import io.clusterrecovery.etcd.internal.memberdata.HostDatabase;
import io.clusterrecovery.etcd.internal.status.LiveAnswer;
import io.clusterrecovery.etcd.internal.status.MemberStatus;
import io.clusterrecovery.etcd.internal.status.ProcessState;
import io.clusterrecovery.etcd.internal.status.ServiceState;
import io.clusterrecovery.etcd.internal.status.StatusObservation;
import io.clusterrecovery.etcd.internal.storage.WalHead;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The observed state of one host and its member.
 *
 * @param member the name that its member should have
 * @param history its place in a history, by the name of its host; empty without data
 * @param hash the hash of its keys at a revision that all hashes of one look share
 * @param directory etcd's data directory, if it is known
 * @param causes what is wrong on the host, as far as no other host is needed to see that
 */
public record MemberObservation(
    String name,
    String member,
    URI peerUrl,
    MemberStatus status,
    Optional<MemberHistory> history,
    Progress progress,
    Optional<EtcdClient.KeyHash> hash,
    ServiceState service,
    Optional<String> directory,
    List<Cause> causes,
    List<String> evidence) {

  /**
   * The facts that compare members of one history.
   *
   * @param applied the raft index of the database alone; {@code index} includes the log
   * @param complete whether each call to its etcd got an answer
   * @param unread whether the read of its database has failed, without a sign of damage
   */
  public record Progress(
      long index, long applied, List<String> alarms, boolean complete, boolean unread) {
    static final Progress NONE = new Progress(0, 0, List.of(), true, false);

    static Progress of(StatusObservation seen) {
      Optional<HostDatabase> database = seen.files().database();
      Optional<LiveAnswer> live = seen.reply().answer();
      return new Progress(
          seen.index(),
          database.map(HostDatabase::consistentIndex).orElse(seen.index()),
          database
              .map(read -> read.serving().alarms())
              .or(() -> live.map(LiveAnswer::alarms))
              .orElse(List.of()),
          live.map(LiveAnswer::complete).orElse(true),
          seen.files().unread().isPresent());
    }
  }

  /** {@return the look at a host on which the SDK could not run commands} */
  static MemberObservation unseen(
      HostToObserve described, Host host, List<Cause> causes, String... why) {
    HostToObserve.Member member = described.member().orElseThrow();
    return new MemberObservation(
        described.name(),
        member.name(),
        member.peerUrl(),
        MemberStatus.unseen(host),
        Optional.empty(),
        Progress.NONE,
        Optional.empty(),
        ServiceState.UNKNOWN,
        Optional.empty(),
        causes,
        List.of(why));
  }

  MemberObservation with(
      Optional<EtcdClient.KeyHash> now, List<Cause> more, String... moreEvidence) {
    return new MemberObservation(
        name,
        member,
        peerUrl,
        status,
        history,
        progress,
        now,
        service,
        directory,
        Stream.concat(causes.stream(), more.stream()).toList(),
        Stream.concat(evidence.stream(), Stream.of(moreEvidence)).toList());
  }

  MemberObservation with(ProcessState process) {
    return with(new MemberStatus(host(), process, data()));
  }

  private MemberObservation with(MemberStatus now) {
    return new MemberObservation(
        name, member, peerUrl, now, history, progress, hash, service, directory, causes, evidence);
  }

  MemberObservation with(MemberHistory located) {
    return new MemberObservation(
        name,
        member,
        peerUrl,
        status,
        Optional.of(located),
        progress,
        hash,
        service,
        directory,
        causes,
        evidence);
  }

  MemberObservation withoutLogin(ProcessState process) {
    return with(new MemberStatus(Host.NO_LOGIN, process, data()));
  }

  /** {@return whether its etcd has answered this machine, and no host reaches it} */
  boolean answersOnlyDirectly() {
    return host() == Host.NO_LOGIN && runs();
  }

  MemberObservation withCauses(List<Cause> instead) {
    return new MemberObservation(
        name, member, peerUrl, status, history, progress, hash, service, directory, instead,
        evidence);
  }

  /** {@return whether this is the only member of another Kubernetes cluster than the other's} */
  boolean isAloneBeside(MemberObservation other) {
    return members().size() == 1
        && identity().isPresent()
        && other.identity().isPresent()
        && !identity().equals(other.identity());
  }

  boolean has(Cause.Kind kind) {
    return causes.stream().anyMatch(cause -> cause.kind() == kind);
  }

  Host host() {
    return status.host();
  }

  ProcessState process() {
    return status.process();
  }

  Data data() {
    return status.data();
  }

  boolean quorum() {
    return process() == ProcessState.SERVES;
  }

  boolean runs() {
    return process().runs();
  }

  /** {@return the UID of {@code kube-system}} */
  Optional<String> identity() {
    return history.flatMap(MemberHistory::identity).map(ClusterIdentity::uid);
  }

  List<EtcdMember> members() {
    return history.map(MemberHistory::members).orElse(List.of());
  }

  Optional<String> id() {
    return history.flatMap(MemberHistory::owner).map(WalHead::memberId);
  }

  long index() {
    return progress.index();
  }

  long revision() {
    return history.map(MemberHistory::revision).orElse(0L);
  }

  /** {@return whether a list's entry is meant for this host, whatever data the host has} */
  boolean isMeantBy(EtcdMember entry) {
    return MasterIdentity.ofMember(member, peerUrl).hasMember(entry.name(), entry.peerUrls());
  }

  /** {@return whether this host's database records the removal of the other host's member} */
  boolean hasRemoved(MemberObservation other) {
    return history.flatMap(own -> other.id().filter(own::hasRemoved)).isPresent();
  }

  /** {@return whether a call to its etcd has stayed without an answer} */
  boolean isIncomplete() {
    return !progress.complete();
  }

  /** {@return whether its etcd runs, and has said neither that it serves nor that it does not} */
  boolean mayServe() {
    return process() == ProcessState.RUNS || (process() == ProcessState.ANSWERS && isIncomplete());
  }

  /** {@return whether missing or wrong settings may keep the SDK from finding its data} */
  boolean mayHideData() {
    return has(Cause.Kind.ETCD_DOWN)
        || (data() == MemberHealth.Data.UNKNOWN && has(Cause.Kind.LEFTOVER));
  }
}
