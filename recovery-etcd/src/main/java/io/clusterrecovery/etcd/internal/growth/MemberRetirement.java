package io.clusterrecovery.etcd.internal.growth;

import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Code;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Poll;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Wait;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.Membership;
import io.clusterrecovery.etcd.RestoreMethod;
import io.clusterrecovery.etcd.internal.MemberName;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.etcd.internal.history.DescriptionRules;
import io.clusterrecovery.etcd.internal.history.HistoryGuard;
import io.clusterrecovery.etcd.internal.history.KnownHost;
import io.clusterrecovery.etcd.internal.members.ClusterCalls;
import io.clusterrecovery.etcd.internal.members.OldAddresses;
import io.clusterrecovery.etcd.internal.members.Place;
import io.clusterrecovery.etcd.internal.members.PlaceObserver;
import io.clusterrecovery.etcd.internal.members.Places;
import io.clusterrecovery.etcd.internal.members.Sighting;
import io.clusterrecovery.etcd.internal.members.VoterReport;
import io.clusterrecovery.internal.shared.host.FailedObservation;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import io.clusterrecovery.internal.shared.plan.OpenTasks;
import io.clusterrecovery.internal.shared.plan.Permissions;
import io.clusterrecovery.internal.shared.plan.Task;
import io.clusterrecovery.internal.shared.plan.TaskSubject;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Takes members off the list of a cluster that has quorum, and fences their hosts.
 *
 * @param method fences the hosts
 * @param moved the new addresses of the members whose hosts have one
 * @param guard compares the hosts' data; empty if the calling step does that
 */
public record MemberRetirement(
    EtcdEndpoints cluster,
    RestoreMethod method,
    List<Leaving> leaving,
    Map<String, String> moved,
    Optional<HistoryGuard> guard,
    String operation) {

  /**
   * A member that leaves.
   *
   * @param host its host, if the SDK may change it
   * @param removing whether the member is removed; otherwise only a host without one is fenced
   */
  public record Leaving(String name, URI peerUrl, Optional<RemoteHost> host, boolean removing) {
    KnownHost known() {
      return KnownHost.of(
          name, removing ? KnownHost.Part.LEAVES : KnownHost.Part.IS_EMPTIED, host.orElseThrow());
    }

    boolean is(EtcdMember member) {
      return MasterIdentity.ofMember(name, peerUrl).hasMember(member.name(), member.peerUrls());
    }
  }

  private boolean removes(EtcdMember member) {
    return leaving.stream().anyMatch(each -> each.removing() && each.is(member));
  }

  /** {@return the voters' reports, as they will be after this step} */
  public List<VoterReport> forecast(List<VoterReport> now) {
    return MembershipForecast.without(
        this::removes,
        findCorrection(MembershipRules.members(now))
            .map(url -> now.stream().map(url::applyTo).toList())
            .orElse(now));
  }

  private Optional<PeerUrlCorrection> findCorrection(List<EtcdMember> members) {
    return guard.flatMap(hosts -> PeerUrlCorrection.find(hosts, members));
  }

  public Prepared<Membership> prepared(RunContext run) {
    Plan.Builder plan = Plan.of(operation, cluster.toString());
    List<EtcdMember> members = new MembershipObserver(cluster).members();
    List<EtcdMember> removed = new ArrayList<>();
    List<Leaving> fenced = new ArrayList<>();
    for (Leaving each : leaving) {
      DescriptionRules.otherPeerUrl(each.name(), each.peerUrl(), members).ifPresent(plan::refuse);
      Optional<EtcdMember> listed = members.stream().filter(each::is).findFirst();
      // A resumed run must not take the successor, which may have the same name, for the member.
      String id =
          each.removing()
              ? run.once("id/" + each.name(), () -> listed.map(EtcdMember::id).orElse("none"))
              : "none";
      if (listed.isEmpty() || listed.get().id().equals(id)) {
        listed.ifPresent(removed::add);
        fenced.add(each);
      }
    }
    List<VoterReport> reports =
        removed.isEmpty() ? List.of() : new MembershipObserver(cluster).reports();
    RetirementRules rules = new RetirementRules(reports, removed);
    rules.tell(plan);
    findAtOldAddresses(removed).forEach(seen -> plan.refuse(OldAddresses.refusal(seen)));

    List<Consumer<RunContext>> fences = new ArrayList<>();
    List<KnownHost> changed = new ArrayList<>();
    for (Leaving each : fenced) {
      removed.stream()
          .filter(member ->
              each.is(member) && rules.isHealthy(member) && hasReplaced(member, each, members))
          .forEach(successor -> plan.refuse(DescriptionRules.outdated(each.name(), successor)));
      each.host()
          .flatMap(host -> fence(host, run, plan))
          .ifPresent(fence -> {
            fences.add(fence);
            changed.add(each.known());
          });
    }
    Optional<PeerUrlCorrection> correction = findCorrection(members);
    correction.map(PeerUrlCorrection::change).ifPresent(plan::change);
    if (!plan.build().satisfied()) {
      guard.ifPresent(
          hosts -> hosts.check(cluster, changed, Permissions.of(run).givenUpClusters(), plan));
      if (removed.isEmpty()) {
        // Without quorum the list may be old, and lack the member of a host that would be fenced.
        RetirementRules.withoutQuorum(new MembershipObserver(cluster).reports())
            .ifPresent(plan::refuse);
      }
    }
    return new Prepared<>(
        plan.build(),
        acting -> {
          rules.inOrder().forEach(member -> remove(member, rules, acting.at("etcd")));
          fences.forEach(fence -> fence.accept(acting));
          correction.ifPresent(url -> url.carryOut(cluster, acting.at("etcd")));
          return membership(rules, acting);
        });
  }

  /**
   * A moved host may be a copy of a master that still runs. The cluster has quorum, so an etcd that
   * does not show a member's id is no danger.
   */
  private List<Sighting> findAtOldAddresses(List<EtcdMember> removed) {
    List<EtcdMember> left = removed.stream().filter(old -> moved.containsKey(old.name())).toList();
    Places places =
        new Places(
            OldAddresses.of(left, List.copyOf(moved.values())), List.of(), Places.NONE.marks());
    return leaving.stream()
        .filter(each -> moved.containsKey(each.name()))
        .flatMap(each -> each.host().stream())
        .limit(1)
        .flatMap(host -> new PlaceObserver(cluster, host).findRunning(places, true).stream())
        .filter(seen -> seen.sign() != Place.Sign.UNIDENTIFIED)
        .toList();
  }

  /** A member that runs on the given host is the one that the caller means, whatever its name. */
  private boolean hasReplaced(EtcdMember member, Leaving named, List<EtcdMember> listed) {
    List<String> staying =
        guard.stream()
            .flatMap(hosts -> hosts.known().stream())
            .flatMap(host -> host.member().stream())
            .toList();
    return DescriptionRules.isSuccessor(member, named.name(), staying, listed)
        && (named.host().isEmpty()
            || guard.orElseThrow().observer().observe(List.of(named.known())).stream()
                .noneMatch(host -> host.found().contains(member.name())));
  }

  /** etcd turns a removed member away, so a host that does not answer is no danger. */
  private Optional<Consumer<RunContext>> fence(RemoteHost host, RunContext run, Plan.Builder plan) {
    String subject = TaskSubject.UNFENCED_HOST.of(host.name());
    try {
      return Optional.of(
          method.prepareFence(host, run, plan).andThen(acting -> OpenTasks.close(acting, subject)));
    } catch (RecoveryException e) {
      if (e.code() != Code.HOST_UNREACHABLE) {
        throw e;
      }
      FailedObservation.of(e).tell(labelOf(host), plan);
      OpenTasks.plan(
          plan,
          Task.about(
              subject,
              "If %s comes back, stop etcd and the API server there for good."
                  .formatted(labelOf(host))));
      return Optional.empty();
    }
  }

  /** A member that is gone cannot clear its alarm, and the alarm would stop all writes. */
  private void remove(EtcdMember member, RetirementRules planned, RunContext run) {
    run.confirm(List.of(RetirementRules.change(member)));
    EtcdEndpoints staying = planned.staying(cluster);
    CountedVoters counted =
        run.await(
            Wait.named("the voters that stay are a majority", Duration.ofSeconds(30)),
            () -> {
              List<VoterReport> reports = new MembershipObserver(staying).reports();
              List<EtcdMember> gone = planned.goneFrom(reports);
              if (!gone.isEmpty()) {
                return Poll.never(
                    Code.MEMBERSHIP_UNHEALTHY,
                    "The plan has counted on %s, which etcd no longer lists."
                        .formatted(MemberName.labels(gone)),
                    "Find out who else changes the members. Then plan again.");
              }
              List<Refusal> against = new RetirementRules(reports, planned.removed()).refusals();
              return against.isEmpty()
                  ? Poll.done(CountedVoters.of(reports))
                  : Poll.notYet(against.get(0).found());
            });
    try (ClusterCalls calls = new ClusterCalls(staying)) {
      run.change(
          RetirementRules.change(member),
          () -> {
            new DeadMember(calls, member, counted, run).remove();
            run.await(
                Wait.named(
                    "the alarms of " + MemberName.given(member) + " disarmed",
                    Duration.ofMinutes(1)),
                () ->
                    calls.ask(client -> {
                      client.disarm(member.id());
                      return Poll.done(true);
                    }));
          });
    }
  }

  private Membership membership(RetirementRules rules, RunContext run) {
    try (ClusterCalls calls = new ClusterCalls(rules.staying(cluster))) {
      return run.await(
          Wait.named("etcd lists its members", Duration.ofMinutes(1)),
          () ->
              calls.ask(client ->
                  Poll.done(
                      new Membership(
                          client.status().clusterId(),
                          client.members(),
                          run.changed(),
                          run.remaining()))));
    }
  }
}
