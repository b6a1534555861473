package io.clusterrecovery.etcd.internal.growth;

import io.clusterrecovery.Change;
import io.clusterrecovery.Code;
import io.clusterrecovery.Poll;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Wait;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.MemberStarter.Stage;
import io.clusterrecovery.etcd.Membership;
import io.clusterrecovery.etcd.internal.MemberName;
import io.clusterrecovery.etcd.internal.Quorum;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.etcd.internal.growth.GrowthUndo.Ended;
import io.clusterrecovery.etcd.internal.members.ClusterCalls;
import io.clusterrecovery.etcd.internal.members.VoterReport;
import io.clusterrecovery.internal.shared.host.ForbiddenTunnels;
import io.clusterrecovery.internal.shared.plan.InnerSteps;
import io.clusterrecovery.internal.shared.plan.OpenTasks;
import io.clusterrecovery.internal.shared.plan.TaskSubject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Carries a growth out, member by member. */
public final class GrowthExecution {
  private static final Duration LIST_LIMIT = Duration.ofMinutes(1);
  private static final Duration PACE = Duration.ofMillis(300);

  private final GrowthSettings settings;
  private final List<MembershipAction.Remove> removals;
  private final List<MemberGrowth> growths;

  private final RunContext run;
  private final ClusterCalls calls;

  GrowthExecution(
      GrowthSettings settings,
      List<MembershipAction.Remove> removals,
      List<MemberGrowth> growths,
      RunContext run) {
    this.settings = settings;
    this.removals = removals;
    this.growths = growths;
    this.run = run;
    this.calls = new ClusterCalls(EtcdEndpoints.of(settings.cluster()));
  }

  Membership result() {
    try (calls) {
      return grown();
    }
  }

  private Membership grown() {
    calls.learn(observer().reports());
    removals.forEach(this::remove);
    for (MemberGrowth growth : growths) {
      if (growth.stage() == Stage.VOTER) {
        growth.start().settled();
        continue;
      }
      grow(growth).start().settled();
      if (growth.add().replaces().isPresent() && !growth.add().replacesNamesake()) {
        ReplacedMember.forget(growth.add().host());
      }
    }
    Membership grown = readBack();
    new GrowthVerification(settings, calls, run)
        .verify(grown.members(), removals.stream().map(MembershipAction.Remove::member).toList());
    return new Membership(grown.clusterId(), grown.members(), run.changed(), run.remaining());
  }

  private void remove(MembershipAction.Remove action) {
    run.confirm(action.change().stream().toList());
    List<VoterReport> reports = observer().reports();
    requireNext(action, reports);
    InnerSteps.requireNone(
        new ReplacedMembers(settings.adds()).signsOfLife(List.of(action.member())), run);
    run.change(
        action.change().orElseThrow(),
        () -> {
          replacing(action.member())
              .forEach(add -> remember(action.member().id(), action.member().name(), add));
          new DeadMember(calls, action.member(), CountedVoters.of(reports), run).remove();
        });
    readBack();
  }

  private List<MemberToAdd> replacing(EtcdMember failed) {
    return settings.adds().stream().filter(add -> add.replaces(failed)).toList();
  }

  /** A removal by somebody else has left no record. It must be there before the successor votes. */
  private void rememberNamesake(MemberToAdd add) {
    if (add.replacesNamesake() && removals.stream().noneMatch(one -> add.replaces(one.member()))) {
      remember(ReplacedMember.UNKNOWN_ID, add.name(), add);
    }
  }

  private void remember(String id, String name, MemberToAdd add) {
    String cluster = VoterReport.clusterId(observer().reports()).orElse("");
    new ReplacedMember(cluster, id, name).writeTo(add.host(), run.runId());
  }

  /** Repeats an earlier decision with the present state. */
  private void requireNext(MembershipAction planned, List<VoterReport> reports) {
    MembershipAction now = MembershipDecision.next(reports, settings.adds());
    InnerSteps.requireNone(
        now instanceof MembershipAction.Refuse refuse ? refuse.why() : List.of(), run);
    if (!now.change().equals(planned.change())) {
      throw run.failure(
          Code.CONCURRENT_CHANGE,
          "The next planned change is '%s', but the cluster now needs '%s'."
              .formatted(MembershipAction.words(planned), MembershipAction.words(now)),
          "Find out who changes this cluster's membership, then run the step again.",
          null);
    }
  }

  /** Gives the growth that led to the vote: the planned one, or its second try. */
  private MemberGrowth grow(MemberGrowth growth) {
    MemberGrowth grown = growth;
    Optional<RecoveryException> stalled = attempt(growth);
    if (stalled.isPresent()) {
      run.line(stalled.get().found() + " The SDK has removed the member, and adds it once more.");
      grown = new GrowthRetryObserver(settings, calls, run).of(growth.add());
      Optional<RecoveryException> again = attempt(grown);
      if (again.isPresent()) {
        throw again.get();
      }
    }
    Membership membership = readBack();
    if (growth.add().addedByStarter()) {
      InnerSteps.requireNone(
          NewMemberListingRules.of(growth.add(), membership.members()).refusals(), run);
    }
    return grown;
  }

  /** Gives the failure of a member that made no progress, once its add is undone. */
  private Optional<RecoveryException> attempt(MemberGrowth growth) {
    LearnerCalls steps = new LearnerCalls(calls, growth, run);
    if (growth.stage() == Stage.NEW) {
      growth.start().awaitReady();
    }
    List<MembershipAction> left = new ArrayList<>(growth.actions());
    Optional<Change> clearing = growth.start().clearing();
    if (clearing.isPresent()) {
      run.confirm(List.of(clearing.get()));
      // Somebody may have let this host join since the plan.
      requireNext(left.get(0), observer().reports());
      run.change(clearing.get(), growth.start()::clear);
    }
    if (left.get(0) instanceof MembershipAction.Add add) {
      run.confirm(add.change().stream().toList());
      List<VoterReport> reports = observer().reports();
      requireNext(add, reports);
      InnerSteps.requireNone(NewEtcdRules.of(growth.add(), reports).refusals(growth.start()), run);
      if (!growth.add().addedByStarter()) {
        run.change(
            add.change().orElseThrow(), () -> steps.add(add.role(), CountedVoters.of(reports)));
        left.remove(add);
      }
    }
    try {
      left.forEach(action -> carryOut(action, growth, steps));
      return Optional.empty();
    } catch (RecoveryException e) {
      if (e.code() == Code.INTERRUPTED || e.code() == Code.LOST_MEMBER_ALIVE) {
        throw e;
      }
      GrowthUndo undo = new GrowthUndo(EtcdEndpoints.of(settings.cluster()), growth, steps, run);
      undo.endStarter(e);
      if (new SecondVoterRestart(settings, growth, steps, run)
          .votesAfter(e, () -> initialCluster(growth))) {
        return Optional.empty();
      }
      if (undo.after(e) == Ended.VOTES) {
        return Optional.empty();
      }
      if (e.code() == Code.LEARNER_STALLED) {
        return Optional.of(e);
      }
      throw e;
    }
  }

  private void carryOut(MembershipAction action, MemberGrowth growth, LearnerCalls steps) {
    run.change(
        action.change().orElseThrow(),
        () -> {
          if (action.leadsToVote()) {
            rememberNamesake(growth.add());
          }
          if (action instanceof MembershipAction.Add) {
            growth.start().add();
          } else if (action instanceof MembershipAction.Start) {
            growth.start().start(initialCluster(growth));
          }
          if (action.leadsToVote()) {
            new GrowthWatch(settings, growth, steps, run).untilVote(settings.syncLimit());
          }
        });
  }

  private List<String> initialCluster(MemberGrowth growth) {
    List<String> cluster = new ArrayList<>();
    for (EtcdMember member : listed()) {
      boolean itself = member.peerUrls().contains(growth.add().peerUrl());
      String name = itself ? growth.add().name() : member.name();
      member.peerUrls().forEach(url -> cluster.add(name + "=" + url));
    }
    return cluster;
  }

  private List<EtcdMember> listed() {
    return run.await(
        Wait.named("etcd's member list", LIST_LIMIT).every(PACE),
        () -> calls.ask(client -> Poll.done(client.members())));
  }

  /** A member that goes away now is waited for: it may be one without which there is no quorum. */
  private Membership readBack() {
    Wait wait =
        Wait.named("every voter is healthy and shows the same member list", settings.returnLimit())
            .every(PACE);
    List<VoterReport> reports = run.await(wait, this::agreement);
    calls.learn(reports);
    if (reports.size() != 2) {
      OpenTasks.close(run, TaskSubject.TWO_VOTERS.name());
    }
    String cluster = VoterReport.clusterId(reports).orElseThrow();
    return new Membership(cluster, MembershipRules.members(reports), run.changed(), List.of());
  }

  private Poll<List<VoterReport>> agreement() {
    List<VoterReport> reports;
    try {
      reports = observer().reports();
    } catch (RefusedException e) {
      ForbiddenTunnels.rethrow(e);
      return Poll.notYet(e.found());
    }
    // A silent voter is named first, because it is the reason why others cannot read.
    Optional<VoterReport> sick =
        reports.stream()
            .filter(r -> !r.isHealthy() && isAwaited(r.voter()))
            .max(Comparator.comparing(VoterReport::health));
    if (sick.isPresent()) {
      return Poll.notYet(words(sick.get(), reports));
    }
    return new MembershipAgreement(reports).mayYetCome()
        ? Poll.notYet("the voters do not agree yet")
        : Poll.done(reports);
  }

  private static String words(VoterReport sick, List<VoterReport> reports) {
    String seen = MemberName.label(sick.voter()) + ": " + sick.detail();
    Quorum quorum = new Quorum(reports.size());
    return VoterReport.showLostQuorum(reports)
        ? "%s; quorum is lost (it needs %s of %s voters), so the SDK changes nothing more"
            .formatted(seen, quorum.needed(), reports.size())
        : seen;
  }

  /** Of a failed member that is still to be removed nothing is awaited. */
  private boolean isAwaited(EtcdMember voter) {
    return removals.stream().noneMatch(r -> r.member().id().equals(voter.id()));
  }

  private MembershipObserver observer() {
    return new MembershipObserver(calls);
  }
}
