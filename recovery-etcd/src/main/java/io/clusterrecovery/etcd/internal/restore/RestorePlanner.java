package io.clusterrecovery.etcd.internal.restore;

import io.clusterrecovery.Code;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Poll;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.RestoreResult;
import io.clusterrecovery.etcd.internal.history.RestoreRecord;
import io.clusterrecovery.etcd.internal.memberdata.SurvivorData;
import io.clusterrecovery.etcd.internal.members.AnswerPatience;
import io.clusterrecovery.etcd.internal.members.QuorumObservation;
import io.clusterrecovery.etcd.internal.members.QuorumObserver;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.host.HostPrograms;
import io.clusterrecovery.internal.shared.host.Labeled;
import io.clusterrecovery.internal.shared.plan.Permissions;
import io.clusterrecovery.internal.shared.plan.PlanEntry.Restores;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Looks at snapshot, members and host, and makes the plan of a restore. */
public final class RestorePlanner {
  private final RestoreSettings settings;
  private final RestoreMode mode;
  private final ControllerHoldPolicy holdPolicy;
  private final boolean inRecovery;
  private final RunContext run;
  private final Plan.Builder plan;
  private final QuorumObserver observer;
  private final String operation;
  private final AnswerPatience patience;
  private final SurvivorInventory survivor;
  private final RestoreDraft draft;

  /**
   * Makes a planner.
   *
   * @param inRecovery whether the restore fails if members of the old cluster still run
   */
  public RestorePlanner(
      RestoreSettings settings,
      ControllerHoldPolicy holdPolicy,
      boolean inRecovery,
      String operation,
      RunContext run) {
    this(
        settings,
        holdPolicy,
        inRecovery,
        operation,
        run,
        isGateAhead(settings, run) ? MemberFacts.patience() : AnswerPatience.FULL,
        new SurvivorInventory(settings));
  }

  private RestorePlanner(
      RestoreSettings settings,
      ControllerHoldPolicy holdPolicy,
      boolean inRecovery,
      String operation,
      RunContext run,
      AnswerPatience patience,
      SurvivorInventory survivor) {
    this.patience = patience;
    this.survivor = survivor;
    this.settings = settings;
    this.mode = RestoreMode.of(settings, run);
    this.holdPolicy = holdPolicy;
    this.inRecovery = inRecovery;
    this.run = run;
    this.operation = operation;
    this.plan = Plan.of(operation, settings.memberName() + " on " + settings.survivor().name());
    this.observer = settings.observer(AnswerPatience.FULL, run);
    this.draft =
        new RestoreDraft(settings, mode, holdPolicy, inRecovery, run, observer, survivor, plan);
    settings.forced().forEach(plan::forced);
    settings.hosts().stream().flatMap(host -> host.forced().stream()).forEach(plan::forced);
  }

  /** A caller's own method may pass no gate, and an earlier attempt may have passed it already. */
  private static boolean isGateAhead(RestoreSettings settings, RunContext run) {
    return settings.service().isPresent()
        && RestoreMode.of(settings, run).provesQuorumLost()
        && RestoreCheckpoint.of(run).isEmpty();
  }

  private RestorePlanner anew(RestoreSettings now, AnswerPatience with) {
    return new RestorePlanner(
        now, holdPolicy, inRecovery, operation, run, with, new SurvivorInventory(now));
  }

  SurvivorInventory survivor() {
    return survivor;
  }

  private boolean needsFullLook(QuorumObservation seen) {
    return patience != AnswerPatience.FULL && !MemberFacts.of(seen).areAccepted();
  }

  public Prepared<RestoreResult> prepared() {
    Permissions.of(run).addKnownHosts(settings.otherHosts().values());
    Supplier<RestoreHistories> histories = () -> new RestoreHistories(settings, run);
    Prepared<RestoreResult> first = prepared(histories);
    return hasOnlyAnsweredLate(first.plan())
        ? anew(settings, AnswerPatience.FULL).prepared(histories)
        : first;
  }

  /** The first call to etcd also opens the tunnel, and can time out on an overloaded machine. */
  private boolean hasOnlyAnsweredLate(Plan first) {
    Refusal silent =
        RestoreRules.endpointSilent(Labeled.labelOf(settings.survivor()), settings.etcd());
    return first.refusals().contains(silent) && observer.survivorStatus().isPresent();
  }

  private Prepared<RestoreResult> prepared(Supplier<RestoreHistories> asking) {
    plan.add(new Restores(settings.words()));
    RestoreSource source = source();
    if (source == null) {
      return refused();
    }
    source.describe(plan);
    if (lacksPrograms()) {
      return refused();
    }

    // Read first, so that they cover all other readings.
    List<RestoreRecord> all = RestoreRecord.readAll(settings.survivor());
    List<RestoreMarker> markers = RestoreMarker.on(settings.survivor());
    SingleRestore single = SingleRestore.continueOrBegin(settings, source, markers, all, run);
    if (patience != AnswerPatience.FULL && !isGateAhead(settings, run)) {
      return anew(settings, AnswerPatience.FULL).prepared(asking);
    }
    single.describe(run, plan);
    OtherRestores others = OtherRestores.of(all, markers, run.runId());

    Readings read = beginReadings(source, all, markers, asking);
    QuorumObservation seen = observation(source, read.own());
    if (seen == null) {
      Concurrently.join(read.expired()).forEach(plan::refuse);
      return refused();
    }
    Optional<EarlierRestore> earlier = findEarlierRestore(source, seen, read);
    if (earlier.isPresent()) {
      return satisfied(earlier.get(), source, seen, read);
    }
    if (source instanceof RestoreSource.Finished) {
      plan.refuse(
          Code.SNAPSHOT_UNREADABLE,
          "The last restore on %s is not one of this outage, and no source is given."
              .formatted(settings.memberName()),
          "'recover diagnose' says whether you need a restore. If you do, give a snapshot with %s."
              .formatted(Setting.SNAPSHOT.with("file")));
      return refused();
    }
    Optional<RestoreSettings> renamed = MemberAliases.resolved(settings, seen);
    if (renamed.isPresent()) {
      return anew(renamed.get(), patience).prepared(read::histories);
    }

    Concurrently.join(read.expired()).forEach(plan::refuse);
    MemberData data = MemberData.of(settings, seen);
    QuorumObservation judged = data.applyTo(seen);
    if (needsFullLook(judged)) {
      return anew(settings, AnswerPatience.FULL).prepared(read::histories);
    }
    Prepared<RestoreResult> restore =
        new RestorePlanWriter(draft, collect(source, judged, data, read)).write();
    return others.guard(settings.survivor(), single.keepState(judged, restore));
  }

  /**
   * The readings of the hosts, which go on while etcd's members are asked.
   *
   * @param records the earlier restores that count for this one
   * @param expired the refusals for the survivor's certificates
   */
  private record Readings(
      List<RestoreRecord> records,
      List<RestoreMarker> markers,
      CompletableFuture<SurvivorData> own,
      CompletableFuture<List<Refusal>> expired,
      SurvivorComparison comparison,
      RestoreHistories histories) {}

  private Readings beginReadings(
      RestoreSource source,
      List<RestoreRecord> all,
      List<RestoreMarker> markers,
      Supplier<RestoreHistories> asking) {
    CompletableFuture<SurvivorData> own =
        Concurrently.start(() -> SurvivorData.in(settings.survivor(), survivor::dataDirectory));
    CompletableFuture<List<Refusal>> expired =
        Concurrently.start(() ->
            RestoreRefusals.expiredCertificates(settings.survivor(), survivor.etcdSettings()));
    List<RestoreRecord> records = all.stream().filter(mode::counts).toList();
    SurvivorComparison comparison =
        SurvivorComparison.of(settings, survivor, source, own, run.clock().now());
    if (records.isEmpty()) {
      comparison.begin();
    }
    return new Readings(records, markers, own, expired, comparison, asking.get());
  }

  private RestoreObservation collect(
      RestoreSource source, QuorumObservation judged, MemberData data, Readings read) {
    SurvivorData own = Concurrently.join(read.own());
    Supplier<OlderStateRisks> risks =
        Concurrently.supply(
            () -> OlderStateRisks.find(settings, source, judged.status().isPresent(), own, run));
    RestoreProof proof =
        RestoreProof.of(
            settings,
            judged.withClusterIds(own, () -> data.findOwner(judged)),
            past(source, own, read.markers(), read.histories()::isRemoved));
    return new RestoreObservation(
        source, judged, own, data, read.comparison(), read.histories(), proof, risks.get());
  }

  private Optional<EarlierRestore> findEarlierRestore(
      RestoreSource source, QuorumObservation seen, Readings read) {
    Optional<EarlierRestore> serving = earlierRestore(read.records(), source, seen);
    return serving.isPresent() ? serving : endedRestore(read.records(), source, seen, read.own());
  }

  private RestoreProof.Past past(
      RestoreSource source,
      SurvivorData own,
      List<RestoreMarker> markers,
      Predicate<String> removed) {
    return new RestoreProof.Past(
        Stream.concat(remembered().stream(), source.members().stream()).toList(),
        source instanceof RestoreSource.FromSnapshot from
            ? from.snapshot().contents().kubernetes().identity()
            : own.identity(),
        markers,
        removed);
  }

  /** {@return the plan's part that holds while the empty host has no etcd set up} */
  public Plan beforeSetUp() {
    if (!(source() instanceof RestoreSource.FromSnapshot source) || lacksPrograms()) {
      return plan.build();
    }
    source.describe(plan);
    SurvivorData own = new SurvivorData.Unread("the host is empty");
    QuorumObservation seen = observation(source, CompletableFuture.completedFuture(own));
    if (seen == null) {
      return plan.build();
    }
    Optional<RestoreSettings> renamed = MemberAliases.resolved(settings, seen);
    if (renamed.isPresent()) {
      return anew(renamed.get(), patience).beforeSetUp();
    }
    if (needsFullLook(seen)) {
      return anew(settings, AnswerPatience.FULL).beforeSetUp();
    }
    draft.describeMembers(seen, source.tellsVoters());
    plan.add(
        RestoreLoss.unknown("all changes after the snapshot; no master is left to count them"));
    RestoreProof proof =
        RestoreProof.of(settings, seen, past(source, own, List.of(), any -> false));
    RestoreGate gate =
        new RestoreGate(
            new GateRules(seen, source.tellsVoters(), settings.others().witnessRequired()),
            () -> seen,
            proof::refusalsAtTheGate,
            observer::survivorStatus,
            acting -> {},
            acting -> {});
    draft.tellLost(MemberFence.addAll(settings, seen, gate, run, plan), proof);
    OldClusterRules.warn(OldClusterRules.NO_ID, seen, plan);
    if (RestoreObservation.isKubernetes(source, own)) {
      ApplicationHarm.read(settings, source.snapshot(), seen, false, run).describe(false, plan);
    }
    OlderStateRisks.find(settings, source, false, own, run)
        .describe(settings.method().holdsControllers(), plan);
    if (settings.tuning().lastKnownRevision() == 0) {
      plan.warn(RestoreRevisions.BLIND);
    }
    new RestoreRefusals(
            settings, survivor, MemberData.none(settings), proof, proof::askBesideMembers, run)
        .onEmptyHost(seen, own, gate)
        .forEach(plan::refuse);
    SnapshotFit.tooOld(source.snapshot(), run.clock().now(), settings.overrides().acceptedAge())
        .ifPresent(plan::refuse);
    source
        .serving(own)
        .ifPresent(
            rules -> rules.alarms(settings.forces(Setting.DISARM_NO_SPACE)).forEach(plan::refuse));
    return plan.build();
  }

  /**
   * {@return the plans that this survivor has today for each source, from one look} They have the
   * ordinary gate, and nothing that could carry them out.
   *
   * @throws RefusedException if the host or its etcd cannot be looked at
   */
  Function<RestoreSource, Plan> plansBySource(SurvivorData own) {
    QuorumObservation seen =
        lacksPrograms()
            ? null
            : observation(new RestoreSource.Survivor(), CompletableFuture.completedFuture(own));
    if (seen == null) {
      throw new RefusedException(plan.build().refusals());
    }
    MemberData data = MemberData.of(settings, seen);
    return source -> {
      RestoreObservation found =
          new RestoreObservation(
              source,
              data.applyTo(seen),
              own,
              data,
              SurvivorComparison.withoutLoss(settings, survivor, source, own, run.clock().now()),
              new RestoreHistories(settings, run),
              RestoreProof.none(settings, seen),
              OlderStateRisks.none(settings));
      RestorePlanner fresh =
          new RestorePlanner(settings, holdPolicy, inRecovery, operation, run, patience, survivor);
      return new RestorePlanWriter(fresh.draft, found).write().plan();
    };
  }

  /** Without them, the other looks at a host would give wrong reasons. */
  private boolean lacksPrograms() {
    List<RemoteHost> hosts =
        Stream.concat(Stream.of(settings.survivor()), settings.apiHosts().stream())
            .distinct()
            .toList();
    List<Refusal> refusals =
        Concurrently.map(hosts, HostPrograms::refusal).stream().flatMap(Optional::stream).toList();
    refusals.forEach(plan::refuse);
    return !refusals.isEmpty();
  }

  private @Nullable RestoreSource source() {
    try {
      return mode.openSource(plan);
    } catch (RefusedException e) {
      e.refusals().forEach(plan::refuse);
      return null;
    }
  }

  private @Nullable QuorumObservation observation(
      RestoreSource source, CompletableFuture<SurvivorData> own) {
    try {
      return run.at("etcd")
          .await(RestoreGate.LOOK, () -> Poll.done(observed(source, own, patience)));
    } catch (RefusedException e) {
      e.refusals().forEach(plan::refuse);
      return null;
    }
  }

  private QuorumObservation observed(
      RestoreSource source, CompletableFuture<SurvivorData> own, AnswerPatience with) {
    return settings
        .observer(with, run)
        .observe(
            MemberData.members(settings, source, own), remembered(), () -> Concurrently.join(own));
  }

  private List<EtcdMember> remembered() {
    return RestoreCheckpoint.of(run).map(RestoreCheckpoint::members).orElse(List.of());
  }

  /** A run that finds another run's restore has no checkpoint, so the restored data tells. */
  private boolean isEtcdAlone(RestoreSource source, CompletableFuture<SurvivorData> own) {
    return RestoreCheckpoint.of(run)
        .map(begun -> !begun.kubernetes())
        .orElseGet(() ->
            source instanceof RestoreSource.FromSnapshot from
                ? from.inspected().clusters().isEmpty()
                : Concurrently.join(own) instanceof SurvivorData.Read read
                    && read.identity().isEmpty());
  }

  private Optional<EarlierRestore> earlierRestore(
      List<RestoreRecord> records, RestoreSource source, QuorumObservation seen) {
    return seen.status().isEmpty()
        ? Optional.empty()
        : EarlierRestore.among(
            EarlierRestore.ofThisOutage(records, seen, run),
            settings.memberName(),
            source,
            seen,
            run.runId());
  }

  private Optional<EarlierRestore> endedRestore(
      List<RestoreRecord> records,
      RestoreSource source,
      QuorumObservation seen,
      CompletableFuture<SurvivorData> own) {
    return EndedRestore.of(records, run)
        .filter(ended -> ended.record().describes(settings.memberName(), source.id()))
        .flatMap(ended ->
            ended.awaited(
                seen,
                () -> earlierRestore(records, source, observed(source, own, AnswerPatience.FULL)),
                settings.tuning().healthyLimit(),
                run));
  }

  private Prepared<RestoreResult> satisfied(
      EarlierRestore earlier, RestoreSource source, QuorumObservation seen, Readings read) {
    // The later steps of a recovery rely on this comparison, also if another run has restored.
    if (read.histories().isDue()) {
      read.histories().tell(source, seen, plan);
    }
    if (isEtcdAlone(source, read.own())) {
      draft.hideRelease();
    }
    RestoreProof proof =
        RestoreProof.ofFinished(
            settings,
            seen,
            past(source, Concurrently.join(read.own()), read.markers(), any -> false));
    earlier.describe(plan);
    proof.tellOfEarlierRestore(plan);
    return new Prepared<>(
        plan.build(),
        acting -> {
          proof.closeTask(acting);
          proof.keepWatch(acting);
          return earlier.result(settings, acting);
        });
  }

  private Prepared<RestoreResult> refused() {
    return new Prepared<>(
        plan.build(),
        acting -> {
          throw acting.failure(
              Code.SNAPSHOT_UNREADABLE,
              "There is no usable snapshot.",
              "Give a snapshot that passes the inspection.",
              null);
        });
  }
}
