package io.clusterrecovery.etcd.internal.restore;

import io.clusterrecovery.Plan;
import io.clusterrecovery.Poll;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Wait;
import io.clusterrecovery.etcd.ClusterIdentity;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.MemberName;
import io.clusterrecovery.etcd.internal.Quorum;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.etcd.internal.members.AnswerPatience;
import io.clusterrecovery.etcd.internal.members.EtcdOnHost;
import io.clusterrecovery.etcd.internal.members.MemberEvidence;
import io.clusterrecovery.etcd.internal.members.MemberEvidence.Standing;
import io.clusterrecovery.etcd.internal.members.OldAddresses;
import io.clusterrecovery.etcd.internal.members.Place;
import io.clusterrecovery.etcd.internal.members.PlaceObserver;
import io.clusterrecovery.etcd.internal.members.Places;
import io.clusterrecovery.etcd.internal.members.QuorumObservation;
import io.clusterrecovery.etcd.internal.members.QuorumObserver;
import io.clusterrecovery.etcd.internal.members.Sighting;
import io.clusterrecovery.internal.shared.plan.OldData;
import io.clusterrecovery.internal.shared.plan.OpenTasks;
import io.clusterrecovery.internal.shared.plan.Permissions;
import io.clusterrecovery.internal.shared.plan.TaskSubject;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import io.clusterrecovery.internal.shared.threads.ReadOnlyWork;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The moments at which a restore asks its {@link Places}, and what follows if another part of the
 * old cluster runs: in the plan and at the gate, before the start, whenever restored data is found
 * serving, and from then on until the run ends.
 */
final class RestoreProof {
  private static final String MAJORITY = "oldMajorityReturned-";

  private static final String WATCH = "restore";
  private static final Wait LOOK =
      Wait.named("the other members are still down", Duration.ofMinutes(1));

  private final RestoreSettings settings;
  private final QuorumObservation seen;
  private final Supplier<SupersededPlaces> earlier;
  private final Supplier<Places> places;
  private final PlaceObserver observer;
  private volatile List<Sighting> returned = List.of();
  private volatile boolean recorded;

  private RestoreProof(
      RestoreSettings settings,
      QuorumObservation seen,
      Supplier<SupersededPlaces> earlier,
      Supplier<Places> places) {
    this.settings = settings;
    this.seen = seen;
    this.earlier = earlier;
    this.places = places;
    this.observer = settings.placeObserver();
  }

  /**
   * The facts from which a plan makes its list.
   *
   * @param earlier the members of the source, and those that this run's first attempt has seen
   * @param markers the restores that have begun on the survivor
   * @param removed tells whether the cluster has removed the member of a given master
   */
  record Past(
      List<EtcdMember> earlier,
      Optional<ClusterIdentity> kubernetes,
      List<RestoreMarker> markers,
      Predicate<String> removed) {}

  /** {@return the proof for a restore that is not finished} Collects the places meanwhile. */
  static RestoreProof of(RestoreSettings settings, QuorumObservation seen, Past past) {
    return of(
        settings,
        seen,
        past,
        one ->
            one.standing() == Standing.SURVIVOR
                && seen.status().isPresent()
                && one.member().peerUrls().contains(settings.peerUrl()));
  }

  /**
   * {@return the proof for a finished restore, whose cluster may have grown} The observation has
   * the snapshot's members too, without a vote.
   */
  static RestoreProof ofFinished(RestoreSettings settings, QuorumObservation seen, Past past) {
    List<String> old = past.earlier().stream().map(EtcdMember::id).toList();
    return of(
        settings, seen, past, one -> one.member().votes() || !old.contains(one.member().id()));
  }

  private static RestoreProof of(
      RestoreSettings settings,
      QuorumObservation seen,
      Past past,
      Predicate<MemberEvidence> isPresent) {
    Stream<EtcdMember> others =
        seen.members().stream().filter(isPresent.negate()).map(MemberEvidence::member);
    RestorePlaces sources =
        new RestorePlaces(
            settings,
            settings.others().masters(),
            Stream.concat(others, past.earlier().stream()).toList(),
            seen.members().stream().filter(isPresent).map(MemberEvidence::member).toList(),
            past.removed(),
            member -> mayLackFence(member, seen));
    List<RemoteHost> reached =
        settings.memberHosts().entrySet().stream()
            .filter(given ->
                seen.named(given.getKey()).filter(one -> one.host().isReached()).isPresent())
            .map(Map.Entry::getValue)
            .toList();
    Supplier<SupersededPlaces> earlier =
        Concurrently.supply(
            () -> SupersededPlaces.read(settings.survivor(), past.markers(), reached));
    return new RestoreProof(
        settings,
        seen,
        earlier,
        Concurrently.supply(
            () -> sources.collect(earlier.get(), seen.clusterIds(), past.kubernetes())));
  }

  /** {@return a proof without places, for a forecast on a cluster that works} */
  static RestoreProof none(RestoreSettings settings, QuorumObservation seen) {
    return new RestoreProof(settings, seen, () -> SupersededPlaces.NONE, () -> Places.NONE);
  }

  /** {@return the ids of the members that earlier restores of this cluster have dropped} */
  Set<String> idsDroppedEarlier() {
    return earlier.get().allIds();
  }

  private static boolean mayLackFence(EtcdMember member, QuorumObservation seen) {
    return seen.members().stream()
        .filter(one -> one.member().equals(member))
        .allMatch(one -> !one.host().isReached() || one.host().mayRun());
  }

  /**
   * {@return the signs at the other places, for the plan or the gate} The look at quorum asks the
   * listed members at that time, because one that the plan fences may run, also at the address of a
   * member that it has replaced.
   */
  List<Sighting> askBesideMembers() {
    return observer.ask(besideMembers());
  }

  private Places besideMembers() {
    Places rest = places.get().only(place -> !isCounted(place));
    Set<String> asked =
        rest.all().stream().map(place -> place.member().id()).collect(Collectors.toSet());
    return rest.beside(
        seen.members().stream()
            .filter(one -> one.standing() != Standing.SURVIVOR)
            .map(MemberEvidence::member)
            .filter(member -> !asked.contains(member.id()))
            .toList());
  }

  private boolean isCounted(Place place) {
    return seen.members().stream()
        .anyMatch(one ->
            one.member().id().equals(place.member().id())
                && !isLeftBehindByRewind(one.member())
                && (place.kind() != Place.Kind.OLD_ADDRESS
                    || (one.standing() != Standing.SURVIVOR && !one.member().votes())));
  }

  /**
   * A rewind counts on its fences, and none reaches the machine that had a member's name before.
   */
  private boolean isLeftBehindByRewind(EtcdMember member) {
    return settings.rewind()
        && !member.votes()
        && seen.members().stream()
            .map(MemberEvidence::member)
            .anyMatch(now -> now.votes() && now.name().equals(member.name()));
  }

  /** {@return whether an earlier restore has dropped members} */
  boolean hasDropped() {
    return !idsDroppedEarlier().isEmpty();
  }

  /** Lets the wait for silence pass while the data is staged. */
  void begin() {
    observer.begin(places.get());
  }

  List<Refusal> refusalsAtTheGate() {
    return asReturned(Sighting.running(askBesideMembers(), false));
  }

  /** The run's first plan has found these places silent, so a mistyped name is not the cause. */
  private static List<Refusal> asReturned(List<Sighting> back) {
    return back.isEmpty() ? List.of() : List.of(RunningOldMembers.atTheGate(back));
  }

  /** {@return a plan's refusals for the places at which the old cluster runs} */
  List<Refusal> refusals(List<Sighting> running, RunContext run) {
    if (RestoreCheckpoint.of(run).isPresent()) {
      return asReturned(running);
    }

    List<Refusal> refusals = new ArrayList<>();
    List<Sighting> dropped = new ArrayList<>();
    for (Sighting one : running) {
      switch (isLeftBehindByRewind(one.place().member())
          ? Place.Kind.OLD_ADDRESS
          : one.place().kind()) {
        case OLD_ADDRESS -> refusals.add(OldAddresses.refusal(one));
        case DROPPED -> dropped.add(one);
        case LOST, REJOINING ->
            refusals.add(RestoreRules.unlistedButRunning(seen, one.place().label()));
      }
    }
    if (!dropped.isEmpty()) {
      refusals.add(RunningOldMembers.againstRestore(dropped));
    }
    return refusals.stream().distinct().toList();
  }

  /** {@return the masters that the caller calls lost, and that no member list has} */
  List<Place> findUnlistedLost() {
    List<String> lost =
        settings.others().masters().stream()
            .filter(GivenMaster::lost)
            .map(GivenMaster::member)
            .toList();
    return places.get().all().stream()
        .filter(place ->
            place.kind() == Place.Kind.LOST && !isCounted(place) && lost.contains(place.label()))
        .toList();
  }

  /**
   * Names the places that no other line of a plan does: the addresses that a master has left, and
   * dropped members that show life without quorum.
   *
   * @param asked the result of {@link #askBesideMembers}, for the first plan of a run
   */
  void tellOtherPlaces(List<Sighting> asked, Plan.Builder plan) {
    asked.stream()
        .filter(one -> one.place().kind() == Place.Kind.DROPPED && one.place().login().isEmpty())
        .filter(one -> one.sign() == Place.Sign.UNIDENTIFIED || one.sign() == Place.Sign.MEMBER)
        .map(RunningOldMembers::warnOfDropped)
        .forEach(plan::warn);
    places.get().all().stream()
        .filter(place -> place.kind() == Place.Kind.OLD_ADDRESS && !isCounted(place))
        .map(OldAddresses::warning)
        .distinct()
        .forEach(plan::warn);
  }

  /** {@return why a resumed run must not start etcd on the restored data} */
  Optional<Refusal> refusalToStart(RunContext run) {
    return refusalToStart(observer.findRunning(places.get(), false), run);
  }

  /** The last look before restored data starts. The gate's proof may be minutes old by then. */
  void requireNoneBeforeStart(RunContext run) {
    record(run);
    QuorumObserver members = settings.observer(AnswerPatience.FULL, run);
    Supplier<List<EtcdMember>> unsearched =
        Concurrently.supply(() -> ReadOnlyWork.run(() -> members.findUnsearchedOn(seen)));
    List<Sighting> all = run.await(LOOK, () -> Poll.done(observer.ask(places.get())));
    List<Sighting> running = Sighting.running(all, false);

    // An earlier attempt, or a reboot, may have started the restored data.
    Optional<Refusal> refusal =
        !running.isEmpty() && members.survivorStatus().isPresent()
            ? RunningOldMembers.againstGoingOn(
                Sighting.running(running, true),
                List.of(settings.memberName()),
                settings.kind().keep())
            : refusalToStart(running, run);
    if (refusal.isPresent()) {
      throw new RefusedException(refusal.get(), null);
    }
    List<Sighting> back = all.stream().filter(this::isBackUnfenced).toList();
    List<EtcdMember> on =
        unsearched.get().stream()
            .filter(member ->
                all.stream()
                    .noneMatch(one ->
                        one.sign() == Place.Sign.HOST
                            && one.place().member().id().equals(member.id())))
            .toList();
    if (!(back.isEmpty() && on.isEmpty()) && members.survivorStatus().isEmpty()) {
      throw new RefusedException(
          back.isEmpty()
              ? RunningOldMembers.againstStartBesideUnsearched(on)
              : RunningOldMembers.againstStartBesideHosts(back),
          null);
    }
  }

  /** The plan has neither compared nor fenced such a host, and it may have served meanwhile. */
  private boolean isBackUnfenced(Sighting found) {
    EtcdMember member = found.place().member();
    return found.sign() == Place.Sign.HOST
        && seen.members().stream()
            .anyMatch(one -> one.member().id().equals(member.id()) && !one.host().isReached())
        && found
            .place()
            .login()
            .filter(host -> EtcdOnHost.of(settings.method(), host, member).hasMember())
            .isPresent();
  }

  /** Leaves the list on the survivor, for later runs. */
  void record(RunContext run) {
    if (!recorded) {
      SupersededPlaces.write(settings.survivor(), run.runId(), places.get());
      recorded = true;
    }
  }

  /**
   * Adds the refusal to build on restored data that serves, or the person's choice to do so.
   * Members can have returned at any time since the restore.
   */
  void tellOfEarlierRestore(Plan.Builder plan) {
    returned =
        Sighting.running(
            observer.ask(places.get()).stream().map(this::withCallersSight).toList(), true);
    RunningOldMembers.tell(returned, List.of(settings.memberName()), settings.kind().keep(), plan);
  }

  /** The caller's search logs in at hosts from which the survivor may be cut off. */
  private Sighting withCallersSight(Sighting found) {
    return found.sign() == Place.Sign.NONE
            && settings.others().seenServing().contains(found.place().member().id())
        ? new Sighting(found.place(), Place.Sign.QUORUM)
        : found;
  }

  /**
   * Lets the run ask the places until its end. A choice to go on beside the old cluster counts only
   * if the plan has shown both.
   */
  void keepWatch(RunContext run) {
    if (places.get().all().isEmpty()) {
      Permissions.of(run).watchOldCluster(WATCH, Optional::empty);
    } else if (returned.isEmpty()) {
      new ReturnWatch(
              EtcdEndpoints.of(settings.etcd()),
              List.of(settings.memberName()),
              List.of(),
              joined -> observer.findRunning(places.get().beside(joined), true))
          .handTo(run, WATCH);
    }
  }

  /** Closes an earlier attempt's task to stop old members, unless the plan has found some. */
  void closeTask(RunContext run) {
    if (returned.isEmpty()) {
      OpenTasks.close(run, TaskSubject.OLD_MEMBERS.name());
    }
  }

  private Optional<Refusal> refusalToStart(List<Sighting> running, RunContext run) {
    if (running.isEmpty()) {
      return Optional.empty();
    }
    List<EtcdMember> voters =
        seen.members().stream().map(MemberEvidence::member).filter(EtcdMember::votes).toList();
    List<String> back =
        voters.stream()
            .filter(voter ->
                running.stream().anyMatch(one -> one.place().member().id().equals(voter.id())))
            .map(MemberName::given)
            .toList();
    if (back.size() >= new Quorum(voters.size()).needed()) {
      new JournalSeries(run, MAJORITY).add(String.join("\n", back));
    }
    return Optional.of(RunningOldMembers.againstStart(running, settings));
  }

  /** {@return the members that this run has seen running again, if they were enough for quorum} */
  static OldData returnedMajority(RunContext run) {
    JournalSeries seen = new JournalSeries(run, MAJORITY);
    return new OldData(
        seen.last().stream()
            .flatMap(String::lines)
            .distinct()
            .collect(Collectors.toMap(name -> name, name -> OldData.returned(seen.size()))));
  }
}
