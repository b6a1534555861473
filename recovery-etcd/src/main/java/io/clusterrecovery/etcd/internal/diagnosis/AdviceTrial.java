package io.clusterrecovery.etcd.internal.diagnosis;

import io.clusterrecovery.EventListener;
import io.clusterrecovery.Master;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.Advice;
import io.clusterrecovery.etcd.Advice.Action;
import io.clusterrecovery.etcd.Advice.Need;
import io.clusterrecovery.etcd.Cause;
import io.clusterrecovery.etcd.EtcdCluster;
import io.clusterrecovery.etcd.MemberHealth;
import io.clusterrecovery.etcd.MemberStarter;
import io.clusterrecovery.etcd.RestoreMethod;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.etcd.internal.history.HistoryGuard;
import io.clusterrecovery.etcd.internal.history.HostHistory;
import io.clusterrecovery.etcd.internal.history.InUseRules;
import io.clusterrecovery.etcd.internal.history.KnownHost;
import io.clusterrecovery.etcd.internal.memberdata.HostLog;
import io.clusterrecovery.etcd.internal.mounts.DataFate;
import io.clusterrecovery.etcd.internal.mounts.DataMounts;
import io.clusterrecovery.etcd.internal.mounts.MountObserver;
import io.clusterrecovery.etcd.internal.mounts.MountRules;
import io.clusterrecovery.etcd.internal.platform.TrialGate;
import io.clusterrecovery.etcd.internal.ranking.Finding;
import io.clusterrecovery.etcd.internal.ranking.Findings;
import io.clusterrecovery.etcd.internal.ranking.Prescription;
import io.clusterrecovery.etcd.internal.ranking.Rank;
import io.clusterrecovery.etcd.internal.ranking.Ranking;
import io.clusterrecovery.etcd.internal.serving.ServingState;
import io.clusterrecovery.etcd.internal.snapshot.StandInSnapshot;
import io.clusterrecovery.etcd.internal.status.EtcdService;
import io.clusterrecovery.etcd.internal.status.ProcessState;
import io.clusterrecovery.etcd.internal.storage.LogPosition;
import io.clusterrecovery.internal.shared.host.Reading;
import io.clusterrecovery.internal.shared.host.Reassigned;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Asks the planners' checks of a host before a diagnosis advises to change its data. It asks only
 * hosts that have answered and the {@link FormerHosts}, so it waits for no silent master. Changes
 * nothing.
 */
public record AdviceTrial(
    RestoreMethod method, EtcdService service, List<HostToObserve> hosts, FormerHosts former) {
  private static final Set<Action> JOINS = Set.of(Action.ADD, Action.REPLACE);

  /**
   * {@return the findings of {@link DiagnosisRules}, with the refusals that their remedies would
   * meet}
   */
  public Findings find(ClusterObservation first, Remarks remarks) {
    PlatformLimits platform = PlatformLimits.of(service);
    List<MovedHosts.Moved> moved = MovedHosts.read(first, hosts, service);
    List<Prescription> likely = new Ranking(DiagnosisRules.find(first, platform, moved)).ways();
    Supplier<Map<String, LogPosition>> logs = Concurrently.supply(() -> readLogs(first, likely));
    ClusterObservation seen = withUnmounted(first, likely).withLogs(logs.get());
    Findings found = DiagnosisRules.find(seen, platform, moved);
    new PlainSnapshots(seen).describe(found, platform).ifPresent(remarks.notes());
    List<Finding> advised = new Ranking(found).advised();
    // The plan of a host that has moved has the new address, which a trial lacks.
    return found.with(
        Concurrently.map(
            found.all(),
            one ->
                advised.contains(one) && one.rank() != Rank.NEW_ADDRESS
                    ? withRefusals(one, seen)
                    : one));
  }

  private Finding withRefusals(Finding found, ClusterObservation seen) {
    return new Finding(
        found.rank(),
        found.causes(),
        Concurrently.map(found.ways(), way -> withRefusals(way, seen)),
        found.conclusion());
  }

  /** A missing disk on any host can have newer data than the source that the advice has chosen. */
  private ClusterObservation withUnmounted(ClusterObservation seen, List<Prescription> advice) {
    boolean movesData =
        advice.stream().anyMatch(one -> isPlanned(one) || one.action() == Action.DISCARD);
    ChoiceRules choices = new ChoiceRules(seen, MemberRoster.of(seen.members()));
    return seen.with(
        Concurrently.map(
            seen.members(),
            look ->
                look.data() == MemberHealth.Data.NONE
                        || (movesData && (!look.runs() || choices.hasEmptyData(look)))
                    ? look.with(look.hash(), findUnmounted(look))
                    : look),
        seen.causes());
  }

  private List<Cause> findUnmounted(MemberObservation look) {
    return Reading.find(
            () -> look.directory().map(path -> MountObserver.at(hostOf(look).host(), path)))
        .orNote("whether etcd's disk is mounted on " + look.name())
        .map(mounts -> MountRules.findUnmounted(look.name(), mounts))
        .orElse(List.of());
  }

  /** The commit index does not show which of several members has the latest writes. */
  private Map<String, LogPosition> readLogs(ClusterObservation seen, List<Prescription> advice) {
    List<MemberObservation> sound = MemberRoster.of(seen.members()).soundVoters();
    Map<String, LogPosition> logs = new ConcurrentSkipListMap<>();
    if (sound.size() > 1 && advice.stream().anyMatch(Prescription::restores)) {
      Concurrently.map(
          sound,
          look ->
              look.directory()
                  .flatMap(path -> HostLog.findLast(hostOf(look).host(), path))
                  .map(last -> logs.put(look.name(), last)));
    }
    return logs;
  }

  private void trySnapshot(MemberObservation look, Snapshot source, Plan.Builder plan) {
    method.prepare(
        new RestoreMethod.Order(
            hostOf(look).host(),
            source,
            look.member(),
            look.peerUrl(),
            "trial",
            1,
            new TrialGate()),
        quiet(),
        plan);
  }

  private static RunContext quiet() {
    return RunContext.builder().listener(EventListener.NONE).build();
  }

  /** OpenShift's plans need files and logins that a diagnosis lacks. */
  private boolean hasTrials() {
    return service.operator().isEmpty() && !service.restoresOnlySnapshots();
  }

  private static boolean isPlanned(Prescription way) {
    return (JOINS.contains(way.action()) || way.restores()) && way.advice().needs() != Need.HOST;
  }

  /** The advice itself tells of a fence, and a reinstalled host is still to be set up. */
  private Prescription withRefusals(Prescription way, ClusterObservation seen) {
    Advice advice = way.advice();
    if (!isPlanned(way)) {
      return way;
    }
    Supplier<List<Refusal>> elsewhere = Concurrently.supply(() -> tryFormerHosts(advice, seen));
    List<MemberObservation> changed =
        seen.members().stream()
            .filter(look ->
                hasTrials() && advice.hosts().contains(look.name()) && look.directory().isPresent())
            .filter(look ->
                look.process() != ProcessState.FENCED
                    && !advice.reinstalled().contains(look.name()))
            .toList();
    Stream<Refusal> onHosts =
        Concurrently.map(
                changed,
                look ->
                    Reading.of(() -> plan(advice, look, seen).refusals())
                        .orNote("whether a plan would refuse " + look.name())
                        .orElse(List.of()))
            .stream()
            .flatMap(List::stream);
    List<Refusal> refusals =
        Stream.of(findInUse(advice, seen).stream(), onHosts, elsewhere.get().stream())
            .flatMap(found -> found)
            .distinct()
            .toList();
    if (refusals.isEmpty()) {
      return way;
    }
    return way.with(
        "Mend this first, or the plan refuses%s: %s %s After that: %s"
            .formatted(
                refusals.size() == 1 ? "" : " (it lists %s reasons)".formatted(refusals.size()),
                refusals.get(0).found(),
                refusals.get(0).next(),
                advice.text()),
        advice.needs() == Need.NOTHING ? Need.REPAIR : advice.needs());
  }

  private List<Refusal> findInUse(Advice advice, ClusterObservation seen) {
    if (!JOINS.contains(advice.action())) {
      return List.of();
    }
    List<HostHistory> histories =
        seen.members().stream()
            .map(look ->
                new HostHistory(
                    look.name(),
                    advice.hosts().contains(look.name())
                        ? KnownHost.Part.IS_EMPTIED
                        : KnownHost.Part.STAYS,
                    look.history(),
                    List.of(),
                    Optional.empty(),
                    Optional.empty()))
            .toList();
    List<MasterIdentity> masters =
        hosts.stream()
            .filter(each -> !(each.host() instanceof Reassigned))
            .flatMap(each -> each.member().stream())
            .flatMap(own ->
                Stream.concat(
                        Stream.of(own.address()), MasterIdentity.dnsNameOf(own.peerUrl()).stream())
                    .map(at -> HistoryGuard.placeOf(own.name(), new Master(own.name(), at))))
            .toList();
    return seen.members().stream()
        .filter(look -> look.quorum() && !advice.hosts().contains(look.name()))
        .flatMap(look -> look.history().stream())
        .findFirst()
        .map(new InUseRules(histories, masters)::beside)
        .orElse(List.of());
  }

  private List<Refusal> tryFormerHosts(Advice advice, ClusterObservation seen) {
    return hosts.stream()
        .filter(each -> advice.hosts().contains(each.name()))
        .flatMap(survivor ->
            Reading.of(() -> former.findRefusal(advice, survivor, seen))
                .orNote("whether the hosts of former members are on")
                .flatMap(found -> found)
                .stream())
        .toList();
  }

  private Plan plan(Advice advice, MemberObservation look, ClusterObservation seen) {
    RemoteHost host = hostOf(look).host();
    Plan.Builder plan = Plan.of("trial", look.name());
    if (JOINS.contains(advice.action())) {
      if (method instanceof MemberStarter starter) {
        starter.check(look.member(), host).forEach(plan::refuse);
      }
      DataMounts.judge(host, look.directory().orElseThrow(), DataFate.MOVED, plan);
    } else if (advice.action() == Action.RESTORE_OWN_DATA) {
      boolean learners = look.members().stream().anyMatch(member -> !member.votes());
      // Only the run of a plan connects to this etcd.
      EtcdCluster unused = EtcdCluster.at("http://localhost:2379").through(host).build();
      method.prepareOwnData(
          new RestoreMethod.OwnDataOrder(
              host, unused, look.member(), look.peerUrl(), learners, new TrialGate()),
          quiet(),
          plan);
    } else {
      Snapshot source =
          seen.snapshot()
              .orElseGet(() -> StandInSnapshot.of(look.members(), ServingState.NEW).snapshot());
      trySnapshot(look, source, plan);
    }
    return plan.build();
  }

  private HostToObserve hostOf(MemberObservation look) {
    return hosts.stream().filter(each -> each.name().equals(look.name())).findFirst().orElseThrow();
  }
}
