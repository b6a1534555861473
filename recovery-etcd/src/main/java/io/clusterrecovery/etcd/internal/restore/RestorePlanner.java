package io.clusterrecovery.etcd.internal.restore;

import io.clusterrecovery.Code;
import io.clusterrecovery.Fact;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Poll;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.RestoreMethod.Restart;
import io.clusterrecovery.etcd.RestoreMethod.Restoration;
import io.clusterrecovery.etcd.RestoreResult;
import io.clusterrecovery.etcd.internal.history.RestoreRecord;
import io.clusterrecovery.etcd.internal.hold.ControllerHold;
import io.clusterrecovery.etcd.internal.hold.EtcdServerList;
import io.clusterrecovery.etcd.internal.memberdata.SurvivorData;
import io.clusterrecovery.etcd.internal.members.AnswerPatience;
import io.clusterrecovery.etcd.internal.members.LossConfirmation;
import io.clusterrecovery.etcd.internal.members.QuorumDecision;
import io.clusterrecovery.etcd.internal.members.QuorumObservation;
import io.clusterrecovery.etcd.internal.members.QuorumObserver;
import io.clusterrecovery.etcd.internal.members.Sighting;
import io.clusterrecovery.etcd.internal.platform.Actions;
import io.clusterrecovery.etcd.internal.platform.DirectRestoration;
import io.clusterrecovery.internal.shared.host.HostPrograms;
import io.clusterrecovery.internal.shared.host.Labeled;
import io.clusterrecovery.internal.shared.plan.Permissions;
import io.clusterrecovery.internal.shared.plan.PlanNotes;
import io.clusterrecovery.internal.shared.plan.Plans;
import io.clusterrecovery.internal.shared.settings.Setting;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import io.clusterrecovery.internal.shared.threads.ReadOnlyWork;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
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
    this.observer = settings.observer(AnswerPatience.FULL);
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
    return prepared(() -> new RestoreHistories(settings, run));
  }

  private Prepared<RestoreResult> prepared(Supplier<RestoreHistories> asking) {
    plan.note(PlanNotes.RESTORE.of(settings.words()));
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
    CompletableFuture<SurvivorData> own =
        Concurrently.start(() -> SurvivorData.in(settings.survivor(), survivor::dataDirectory));
    CompletableFuture<List<Refusal>> expired =
        Concurrently.start(
            () ->
                RestoreRefusals.expiredCertificates(settings.survivor(), survivor.etcdSettings()));
    List<RestoreRecord> records = all.stream().filter(mode::counts).toList();
    SurvivorComparison comparison =
        SurvivorComparison.of(settings, survivor, source, own, run.clock().now());
    if (records.isEmpty()) {
      comparison.begin();
    }
    RestoreHistories histories = asking.get();
    QuorumObservation seen = observation(source, own);
    if (seen == null) {
      Concurrently.join(expired).forEach(plan::refuse);
      return refused();
    }
    Optional<EarlierRestore> earlier =
        earlierRestore(records, source, seen).or(() -> endedRestore(records, source, seen, own));
    if (earlier.isPresent()) {
      // The later steps of a recovery rely on this comparison, also if another run has restored.
      if (histories.isDue()) {
        histories.tell(source, seen, plan);
      }
      if (isEtcdAlone(source, own)) {
        hideRelease();
      }
      return satisfied(
          earlier.get(),
          RestoreProof.ofFinished(
              settings, seen, past(source, Concurrently.join(own), markers, any -> false)));
    }
    Optional<RestoreSettings> renamed = MemberAliases.resolved(settings, seen);
    if (renamed.isPresent()) {
      return anew(renamed.get(), patience).prepared(() -> histories);
    }
    Concurrently.join(expired).forEach(plan::refuse);
    MemberData data = MemberData.of(settings, seen);
    QuorumObservation judged = data.applyTo(seen);
    if (needsFullLook(judged)) {
      return anew(settings, AnswerPatience.FULL).prepared(() -> histories);
    }
    SurvivorData ownData = Concurrently.join(own);
    RestoreProof proof =
        RestoreProof.of(settings, judged, past(source, ownData, markers, histories::isRemoved));
    return others.guard(
        settings.survivor(),
        single.keepState(
            judged, restore(source, judged, ownData, data, comparison, histories, proof)));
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
    describe(seen, source.tellsVoters());
    plan.note(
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
    tellLost(MemberFence.addAll(settings, seen, gate, run, plan), proof);
    if (isKubernetes(source, own)) {
      ApplicationHarm.read(settings, source.snapshot(), seen, false, run).describe(false, plan);
    }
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
    return source ->
        new RestorePlanner(settings, holdPolicy, inRecovery, operation, run, patience, survivor)
            .restore(
                source,
                data.applyTo(seen),
                own,
                data,
                SurvivorComparison.withoutLoss(settings, survivor, source, own, run.clock().now()),
                new RestoreHistories(settings, run),
                RestoreProof.none(settings, seen))
            .plan();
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
        .observer(with)
        .observe(
            MemberData.members(settings, source, own), remembered(), () -> Concurrently.join(own));
  }

  private List<EtcdMember> remembered() {
    return RestoreCheckpoint.of(run).map(RestoreCheckpoint::members).orElse(List.of());
  }

  private Prepared<RestoreResult> restore(
      RestoreSource source,
      QuorumObservation seen,
      SurvivorData own,
      MemberData data,
      SurvivorComparison comparison,
      RestoreHistories histories,
      RestoreProof proof) {
    // A resumed run may find its data in place, and then asks all places at once.
    boolean resumed = RestoreCheckpoint.of(run).isPresent();
    Supplier<List<Sighting>> elsewhere =
        resumed ? proof::askBesideMembers : Concurrently.supply(proof::askBesideMembers);
    boolean votersKnown = RestoreRules.votersKnown(seen, source, own);
    describe(seen, votersKnown);
    if (!votersKnown) {
      plan.note(
          "The survivor's own data does not show which members are voters: %s. So all other members must be down."
              .formatted(own.votersUnknown()));
    }
    boolean kubernetes = isKubernetes(source, own) || wasKubernetes();
    if (!kubernetes) {
      hideRelease();
    }
    RestoreCheckpoint memory =
        new RestoreCheckpoint(source.id(), votersKnown ? seen.listed() : List.of(), kubernetes);
    checkEarlierAttempt(source);

    Supplier<QuorumObservation> again =
        () -> ReadOnlyWork.run(() -> data.applyTo(observer.observeAgain(seen, own)));
    Supplier<RestoreGate> ordinary =
        () ->
            new RestoreGate(
                new GateRules(seen, votersKnown, settings.others().witnessRequired()),
                again,
                proof::refusalsAtTheGate,
                observer::survivorStatus,
                acting -> {
                  if (mode.discardsOwnData(source)) {
                    OldDataWatch.requireNoLaterWrites(settings, seen, own, acting);
                  }
                },
                proof::requireNoneBeforeStart);
    PlannedGate gate =
        mode.chooseGate(
            ordinary,
            () ->
                new RewindGate(
                    settings,
                    seen,
                    again,
                    proof,
                    () -> histories.givenUp(source),
                    kubernetes,
                    run));
    MemberFence.Planned fences = MemberFence.addAll(settings, seen, gate, run, plan);
    boolean waiting = kubernetes && isHolding(gate);
    // Last of all fences, since the hold must find the controllers where they run.
    mode.fenceSurvivor(gate, plan);

    Plan.Builder looked = Plan.of(settings.method().toString(), settings.survivor().name());
    RestoreRevisions revisions = RestoreRevisions.of(settings, source, seen, own, kubernetes, run);
    Restoration restoration =
        mode.prepare(survivor, source, seen, own, revisions, gate, ordinary, looked);
    revisions.describe(
        restoration,
        PlanNotes.REWIND_BUMPS.isIn(looked.build()),
        Labeled.labelOf(settings.survivor()),
        plan);
    Actions restart =
        restart(new Restart(settings.survivor(), restoration.raisesRevisions(), waiting), looked);

    boolean replacing = !restoration.inPlace();
    LossLine loss = new LossLine(settings.memberName(), source);
    if (replacing && gate.isOpen() && mode.provesQuorumLost()) {
      data.tell(source, seen, own, loss, plan);
      histories.tellLoss(source, seen, loss);
      tellLost(fences, proof);
      proof.tellOtherPlaces(resumed ? List.of() : elsewhere.get(), plan);
      if (kubernetes) {
        checkServerLists(seen);
      }
    }
    new RestoreRefusals(settings, survivor, data, proof, elsewhere, run)
        .of(source, seen, own, restoration, gate)
        .forEach(plan::refuse);
    boolean served = !replacing && seen.status().isPresent();
    if (served) {
      proof.tellOfEarlierRestore(plan);
    }
    if (replacing) {
      checkSource(source, own, looked.build());
      new NewHostFit(settings, survivor).tell(source, seen, data, plan);
      plan.addAll(gate.isOpen() ? loss.addTo(comparison.found()) : comparison.found());
      if (kubernetes) {
        mode.alternatives().forEach(plan::note);
      }
    }
    if (replacing || histories.hasNewWord()) {
      histories.tell(source, seen, plan);
    }
    OldDataWatch old =
        replacing
            ? OldDataWatch.of(settings, seen, own, data, histories.revisions(), run)
            : OldDataWatch.ofOthers(settings, seen, data, run);
    if (restoration instanceof DirectRestoration direct && direct.hasRemovedOldData()) {
      old = old.withoutDamageOn(settings.memberName());
    }
    old.tell(!replacing || mode.discardsOwnData(source), plan);
    Actions missingFences = Actions.NONE;
    if (!replacing && seen.status().isEmpty()) {
      old.pin(plan);
      missingFences = MemberFence.findMissing(settings, seen, fences, plan);
    }
    Consumer<RunContext> refence = missingFences.addTo(plan);
    SafetySnapshots safety = new SafetySnapshots(settings, seen.status().isPresent() && replacing);
    safety.describe(Math.max(source.size(), own.size()), plan);
    ApplicationHarm harm = ApplicationHarm.NONE;
    if (kubernetes
        && (gate.isOpen() || !replacing)
        && source instanceof RestoreSource.FromSnapshot from) {
      harm = ApplicationHarm.read(settings, from.snapshot(), seen, replacing, run);
      harm.describe(waiting && !settings.forces(Setting.WITHOUT_SAFETY_SNAPSHOTS), plan);
    }
    plan.addAll(looked.build());
    RestoreExecution execution =
        new RestoreExecution(
            settings,
            source,
            memory,
            old,
            safety,
            harm,
            gate,
            new OldMemberWatch(settings, proof, served, inRecovery),
            refence,
            restoration,
            revisions,
            restart,
            waiting);
    return new Prepared<>(plan.build(), acting -> execution.execute(acting.at("etcd")));
  }

  private void tellLost(MemberFence.Planned fences, RestoreProof proof) {
    LossConfirmation.tell(
        fences.untold(),
        fences.fenced().keySet(),
        settings.reused(),
        settings.witnesses().hosts(),
        proof.findUnlistedLost(),
        plan);
  }

  private void checkEarlierAttempt(RestoreSource source) {
    RestoreCheckpoint.of(run).map(m -> m.refusals(source)).stream()
        .flatMap(List::stream)
        .forEach(plan::refuse);
    RestoreCheckpoint.of(run)
        .flatMap(begun -> RestoreMarker.rolledBack(settings.survivor(), run.runId()))
        .ifPresent(plan::refuse);
  }

  private void checkServerLists(QuorumObservation seen) {
    List<EtcdMember> gone =
        seen.lost().stream()
            .filter(member -> !member.peerUrls().contains(settings.peerUrl()))
            .toList();
    settings
        .apiHosts()
        .forEach(
            host ->
                EtcdServerList.judge(
                    host, survivor.programsOn(host), gone, settings.service(), plan));
  }

  /** Tells how long its restore takes, and refuses content with which etcd would not serve. */
  private void checkSource(RestoreSource source, SurvivorData own, Plan ofMethod) {
    boolean uploaded = source.size() > 0;
    long size = uploaded ? source.size() : own.size();
    plan.takes(RestoreTime.of(settings.method().usualTime(), size, uploaded));
    mode.tellOwnData(own, plan);
    for (String program : PlanNotes.ETCD_VERSION.in(ofMethod)) {
      source
          .serving(own)
          .ifPresent(
              rules ->
                  rules.judgeProgram(
                      program,
                      source instanceof RestoreSource.Survivor,
                      Labeled.labelOf(settings.survivor()),
                      plan));
    }
    source
        .serving(own)
        .map(rules -> ServingCheck.refusals(rules, settings, survivor, own))
        .ifPresent(found -> found.forEach(plan::refuse));
  }

  private Actions restart(Restart order, Plan.Builder looked) {
    Plan.Builder own = Plan.of("restart", settings.survivor().name());
    Consumer<RunContext> act =
        mode.prepareLift(own)
            .andThen(survivor.prepareRestart(order, run, own))
            .andThen(ApiHosts.prepareRestart(settings, order, own));
    looked.addAll(own.build());
    return new Actions(own.build().changes(), act);
  }

  /** An etcd that something else uses has no controllers. */
  private static boolean isKubernetes(RestoreSource source, SurvivorData own) {
    return own.identity().isPresent()
        || (source instanceof RestoreSource.FromSnapshot from
            && !from.inspected().clusters().isEmpty());
  }

  /**
   * An earlier attempt may have moved the survivor's data aside. If an earlier release made that
   * attempt, only its hold tells.
   */
  private boolean wasKubernetes() {
    return RestoreCheckpoint.of(run).filter(begun -> begun.kubernetes() || hasHold()).isPresent();
  }

  /** A run that finds another run's restore has no checkpoint, so the restored data tells. */
  private boolean isEtcdAlone(RestoreSource source, CompletableFuture<SurvivorData> own) {
    return RestoreCheckpoint.of(run)
        .map(begun -> !begun.kubernetes())
        .orElseGet(
            () ->
                source instanceof RestoreSource.FromSnapshot from
                    ? from.inspected().clusters().isEmpty()
                    : Concurrently.join(own) instanceof SurvivorData.Read read
                        && read.identity().isEmpty());
  }

  private boolean hasHold() {
    return settings.method().holdsControllers()
        && settings.apiHosts().stream().anyMatch(ControllerHold::isThere);
  }

  /** The gate stops them, once quorum is proven lost. */
  private boolean isHolding(PlannedGate gate) {
    if (settings.apiHosts().stream()
        .noneMatch(host -> holdPolicy.applies(settings.method(), host, run))) {
      ControllerHoldPolicy.warn(settings.method(), plan);
      return false;
    }
    for (RemoteHost host : gate.isOpen() ? settings.apiHosts() : List.<RemoteHost>of()) {
      Plan.Builder held = Plan.of("hold controllers", host.name());
      ControllerHold hold =
          ControllerHold.of(
              host, survivor.programsOn(host), run, holdPolicy.isWantedIn(run), this::lost);
      hold.describe(held);
      gate.addFence(hold::carryOut, held.build(), plan);
    }
    return true;
  }

  /** Asked when the restore begins, and the plan has been made. */
  private List<String> lost() {
    return plan.build().facts().stream()
        .filter(fact -> fact.name().equals(RestoreLoss.FACT))
        .map(Fact::value)
        .toList();
  }

  private void describe(QuorumObservation seen, boolean votersKnown) {
    MemberFacts.of(seen).addTo(plan);
    if (settings.kind().emptyHost() && seen.status().isEmpty()) {
      plan.warn(
          "The SDK knows only the members in the snapshot. Make sure that masters that joined later are off too.");
    }
    if (mode.provesQuorumLost()) {
      plan.fact("quorum", QuorumDecision.proof(seen.members(), votersKnown));
    }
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
        .flatMap(
            ended ->
                ended.awaited(
                    seen,
                    () ->
                        earlierRestore(records, source, observed(source, own, AnswerPatience.FULL)),
                    settings.tuning().healthyLimit(),
                    run));
  }

  private Prepared<RestoreResult> satisfied(EarlierRestore earlier, RestoreProof proof) {
    earlier.describe(plan);
    proof.tellOfEarlierRestore(plan);
    return new Prepared<>(
        plan.build(),
        acting -> {
          proof.closeTask(acting);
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

  /** Only Kubernetes has controllers. The step stays, because fingerprints and journals have it. */
  private void hideRelease() {
    if (inRecovery) {
      plan.note(PlanNotes.SHOWN_AS.of(Plans.RELEASE, ""));
    }
  }
}
