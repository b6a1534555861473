package io.clusterrecovery.etcd.internal.growth;

import io.clusterrecovery.Code;
import io.clusterrecovery.Poll;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Wait;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.client.EtcdCallException;
import io.clusterrecovery.etcd.internal.client.EtcdClient;
import io.clusterrecovery.etcd.internal.client.EtcdConnections;
import io.clusterrecovery.etcd.internal.members.ClusterCalls;
import io.clusterrecovery.etcd.internal.members.VoterReport;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The calls to the cluster that make a learner and turn it into a voter. */
final class LearnerCalls {
  private static final Duration ADD_LIMIT = Duration.ofMinutes(1);
  private static final Duration PROOF_LIMIT = Duration.ofMinutes(1);
  private static final Duration PACE = Duration.ofMillis(300);

  private final ClusterCalls calls;
  private final MemberGrowth growth;
  private final RunContext run;
  private String id = "";
  private long voters;

  enum Standing {
    /** It is not listed. */
    ABSENT,
    /** Quorum is there without it: it is a learner, or was never started. */
    LEARNER,
    /** It counts for quorum. */
    VOTER
  }

  /**
   * A member, and the cluster beside it.
   *
   * @param total how many bytes the cluster's database has
   * @param leaderIndex the raft index of the voter that was asked
   */
  record Found(EtcdMember member, long total, long leaderIndex) {}

  LearnerCalls(ClusterCalls calls, MemberGrowth growth, RunContext run) {
    this.calls = calls;
    this.growth = growth;
    this.run = run;
  }

  EtcdConnections connections() {
    return calls.connections();
  }

  /** Adds the member; etcd refuses for some seconds after an earlier one has joined. */
  void add(EtcdMember.Role role, CountedVoters counted) {
    id =
        run.await(
            Wait.named("etcd accepts the new member " + name(), ADD_LIMIT).every(PACE),
            () ->
                calls.ask(client -> {
                  Optional<EtcdMember> listed = findIn(counted.readMembers(client, run));
                  return Poll.done(
                      listed.isPresent()
                          ? listed.get().id()
                          : client.add(
                              peerUrl(),
                              role,
                              growth.start().furtherPeerUrls().toArray(URI[]::new)));
                }));
  }

  /** The member as the cluster lists it now, and how far the cluster itself is. */
  Poll<Found> found() {
    return calls.ask(client -> {
      EtcdMember member = listed(client).orElseThrow(this::vanished);
      EtcdClient.EndpointStatus status = client.status();
      return Poll.done(new Found(member, status.databaseBytes(), status.raftIndex()));
    });
  }

  /**
   * {@return what every voter reports}
   *
   * @throws RefusedException if no endpoint answers
   */
  List<VoterReport> reports() {
    List<VoterReport> reports = new MembershipObserver(calls).reports();
    calls.learn(reports);
    return reports;
  }

  /** Why the member must not be promoted now. */
  Optional<String> againstPromotion(List<VoterReport> reports, List<MemberToAdd> wanted) {
    MembershipAction next = MembershipDecision.next(reports, wanted);
    if (next instanceof MembershipAction.Promote promote && promote.wanted().equals(growth.add())) {
      return Optional.empty();
    }
    return Optional.of(
        next instanceof MembershipAction.Refuse refuse
            ? refuse.why().get(0).found()
            : next.change()
                .map(change -> "another change comes first: " + change)
                .orElse("the member list has just changed"));
  }

  /**
   * The member, if quorum needs it although it has never started: then nothing can be committed,
   * not even its removal. A list that one member gives by itself is enough to go on, but proves
   * nothing.
   */
  Optional<EtcdMember> neededBeforeItStarts() {
    Poll<Optional<EtcdMember>> needed =
        calls.ask(client -> {
          List<EtcdMember> voters = client.members().stream().filter(EtcdMember::votes).toList();
          return Poll.done(
              voters.stream()
                  .filter(v -> voters.size() == 2 && !v.started())
                  .filter(v -> v.peerUrls().contains(peerUrl()))
                  .findFirst());
        });
    return needed instanceof Poll.Done<Optional<EtcdMember>> done ? done.value() : Optional.empty();
  }

  /** {@return the raft index after a write of our own} An etcd without space refuses the write. */
  Poll<Long> written() {
    return calls.ask(client -> {
      try {
        client.writeTest("io.clusterrecovery/" + run.runId());
      } catch (EtcdCallException e) {
        if (e.kind() != EtcdCallException.Kind.REFUSED) {
          throw e;
        }
      }
      return Poll.done(client.status().raftIndex());
    });
  }

  /** Promotes it, unless it has raised an alarm, or etcd finds that it is not in sync. */
  Poll<String> promoted(EtcdMember member) {
    return calls.ask(client -> {
      Alarms own = new Alarms(client.alarms()).of(List.of(member.id()));
      if (!own.isEmpty()) {
        Refusal why = own.againstPromoting(growth.add());
        return Poll.never(why.code(), why.found(), why.next());
      }
      client.promote(member.id());
      return Poll.done(member.id());
    });
  }

  /**
   * The member's standing.
   *
   * @throws RecoveryException if that cannot be known
   */
  Standing proven() {
    return run.await(
        Wait.named("a read that proves whether " + name() + " is a voter", PROOF_LIMIT).every(PACE),
        () -> calls.ask(client -> Poll.done(standing(client))));
  }

  private static boolean isVoter(EtcdMember member) {
    return member.votes() && member.started();
  }

  private Standing standing(EtcdClient client) {
    return listed(client)
        .map(m -> isVoter(m) ? Standing.VOTER : Standing.LEARNER)
        .orElse(Standing.ABSENT);
  }

  /** Removes the learner by its id; returns once the cluster is proven not to list it. */
  void remove() {
    run.await(
        Wait.named("member " + name() + " removed", ADD_LIMIT).every(PACE),
        () ->
            calls.ask(client -> {
              Optional<EtcdMember> member = listed(client);
              if (member.filter(LearnerCalls::isVoter).isPresent()) {
                return votesMeanwhile();
              }
              member.ifPresent(m -> client.remove(m.id()));
              return standing(client) == Standing.ABSENT
                  ? Poll.done(name())
                  : Poll.notYet("etcd still lists the member");
            }));
  }

  /** {@return the number of voters in the list that was proven last} */
  long voters() {
    return voters;
  }

  /** {@return whether NOSPACE is active for the removed learner, and no other alarm is} */
  boolean leftNoSpaceAlarm() {
    Alarms all = Alarms.read(calls, run);
    return !all.isEmpty() && all.areAllNoSpace() && all.of(List.of(id)).equals(all);
  }

  void disarmNoSpace() {
    run.await(
        Wait.named("the alarm NOSPACE disarmed", ADD_LIMIT).every(PACE),
        () ->
            calls.ask(client -> {
              client.disarmNoSpace();
              return Poll.done(true);
            }));
  }

  private Poll<String> votesMeanwhile() {
    return Poll.never(
        Code.CONCURRENT_CHANGE,
        "Member %s has become a voter in the meantime, so it was not removed.".formatted(name()),
        "Run the step again to continue from there.");
  }

  /**
   * The read comes first: without it, an endpoint that lags behind, or has lost its quorum, gives
   * the list as it was.
   */
  private Optional<EtcdMember> listed(EtcdClient client) {
    client.linearizableRead();
    return findIn(client.members());
  }

  private Optional<EtcdMember> findIn(List<EtcdMember> members) {
    voters = members.stream().filter(EtcdMember::votes).count();
    Optional<EtcdMember> member =
        members.stream()
            .filter(m -> m.id().equals(id) || m.peerUrls().contains(peerUrl()))
            .findFirst();
    member.ifPresent(m -> id = m.id());
    return member;
  }

  private RuntimeException vanished() {
    return run.failure(
        Code.CONCURRENT_CHANGE,
        "Somebody removed member %s while it was still a learner.".formatted(name()),
        "Find out who changes this cluster's membership, then run the step again.",
        null);
  }

  private String name() {
    return growth.add().name();
  }

  private URI peerUrl() {
    return growth.add().peerUrl();
  }
}
