package io.clusterrecovery.etcd.internal.restore;

import io.clusterrecovery.Fact;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.RestoreMethod.Restart;
import io.clusterrecovery.etcd.RestoreMethod.Restoration;
import io.clusterrecovery.etcd.RestoreResult;
import io.clusterrecovery.etcd.internal.hold.ControllerHold;
import io.clusterrecovery.etcd.internal.hold.EtcdServerList;
import io.clusterrecovery.etcd.internal.memberdata.SurvivorData;
import io.clusterrecovery.etcd.internal.members.EtcdOnHost;
import io.clusterrecovery.etcd.internal.members.QuorumObservation;
import io.clusterrecovery.etcd.internal.members.Sighting;
import io.clusterrecovery.etcd.internal.platform.Actions;
import io.clusterrecovery.etcd.internal.platform.DirectRestoration;
import io.clusterrecovery.etcd.internal.platform.RefusedRestoration;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.host.Labeled;
import io.clusterrecovery.internal.shared.plan.FactNames;
import io.clusterrecovery.internal.shared.plan.PlanEntry.EtcdToStart;
import io.clusterrecovery.internal.shared.plan.PlanEntry.RewindBumps;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import io.clusterrecovery.internal.shared.threads.ReadOnlyWork;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Writes the plan of a restore that is not done yet, and gives it its execution. For one plan. */
final class RestorePlanWriter {
  private final RestoreDraft draft;
  private final RestoreSettings settings;
  private final RestoreMode mode;
  private final RunContext run;
  private final SurvivorInventory survivor;
  private final Plan.Builder plan;
  private final RestoreObservation found;
  private final RestoreSource source;
  private final QuorumObservation seen;
  private final SurvivorData own;
  private final RestoreProof proof;
  private final boolean resumed;
  private final boolean votersKnown;
  private final boolean kubernetes;
  private final OlderStateRisks risks;
  private final ControllerHoldPolicy holdPolicy;
  private final Map<String, ControllerHold> holdByHost = new HashMap<>();

  RestorePlanWriter(RestoreDraft draft, RestoreObservation found) {
    this.draft = draft;
    this.settings = draft.settings();
    this.mode = draft.mode();
    this.run = draft.run();
    this.survivor = draft.survivor();
    this.plan = draft.plan();
    this.found = found;
    this.source = found.source();
    this.seen = found.seen();
    this.own = found.own();
    this.proof = found.proof();
    this.resumed = RestoreCheckpoint.of(run).isPresent();
    this.votersKnown = RestoreRules.votersKnown(seen, source, own);
    this.risks = found.risks();
    this.kubernetes =
        RestoreObservation.isKubernetes(source, own) || risks.hasAny() || wasKubernetes();
    this.holdPolicy = risks.needsHold() ? ControllerHoldPolicy.ALWAYS : draft.holdPolicy();
  }

  /** The order of these steps is that of the plan's lines, and so part of its fingerprint. */
  Prepared<RestoreResult> write() {
    Supplier<List<Sighting>> elsewhere = askOtherPlaces();
    describeCluster();
    checkEarlierAttempt();

    PlannedGate gate = mode.chooseGate(this::ordinaryGate, this::rewindGate);
    MemberFence.Planned fences = MemberFence.addAll(settings, seen, gate, run, plan);
    boolean holding = kubernetes && planHold(gate);
    // Last of all fences, since the hold must find the controllers where they run.
    mode.fenceSurvivor(gate, plan);
    Plan.Builder ofMethod = Plan.of(settings.method().toString(), settings.survivor().name());
    RestoreExecution.Work work = planWork(gate, holding, ofMethod);

    LossLine loss =
        new LossLine(settings.memberName(), source, work.restoration().appliesWholeLog());
    if (work.replacesData() && gate.isOpen() && mode.provesQuorumLost()) {
      tellOtherMembers(fences, loss, elsewhere);
      tellGuard(work.restoration());
    }
    refuse(work, elsewhere);
    tellSource(work, loss, ofMethod);
    RestoreExecution.Safeguards safeguards = planSafeguards(work, fences);
    plan.addAll(ofMethod.build());

    RestoreExecution execution =
        new RestoreExecution(settings, source, checkpoint(), work, safeguards);
    return new Prepared<>(plan.build(), acting -> execution.execute(acting.at("etcd")));
  }

  /** A resumed run may find its data in place, and then asks all places at once. */
  private Supplier<List<Sighting>> askOtherPlaces() {
    return resumed ? proof::askBesideMembers : Concurrently.supply(proof::askBesideMembers);
  }

  private void describeCluster() {
    draft.describeMembers(seen, votersKnown);
    if (!votersKnown) {
      plan.note(
          "The survivor's own data does not show which members are voters: %s. So all other members must be down."
              .formatted(own.votersUnknown()));
    }
    if (!kubernetes) {
      draft.hideRelease();
    }
  }

  private RestoreCheckpoint checkpoint() {
    boolean hasStranger =
        seen.members().stream().anyMatch(m -> m.host().etcd() == EtcdOnHost.Etcd.NOT_THERE);
    return new RestoreCheckpoint(
        source.id(),
        votersKnown ? seen.listed() : List.of(),
        kubernetes,
        hasStranger ? draft.observer().findClusterId().orElse(null) : null);
  }

  private RestoreGate ordinaryGate() {
    return new RestoreGate(
        new GateRules(seen, votersKnown, settings.others().witnessRequired()),
        this::observeAgain,
        proof::refusalsAtTheGate,
        draft.observer()::survivorStatus,
        this::requireNoLaterWrites,
        proof::requireNoneBeforeStart);
  }

  private RewindGate rewindGate() {
    return new RewindGate(
        settings,
        seen,
        this::observeAgain,
        proof,
        () -> found.histories().givenUp(source),
        risks::lookAgain,
        kubernetes,
        run);
  }

  private QuorumObservation observeAgain() {
    return ReadOnlyWork.run(() -> found.data().applyTo(draft.observer().observeAgain(seen, own)));
  }

  private void requireNoLaterWrites(RunContext acting) {
    OldDataWatch.requireNoLaterWrites(settings, found, mode.discardsOwnData(source), acting);
  }

  /** Lets the platform plan the replacement of the data, and the restart after it. */
  private RestoreExecution.Work planWork(PlannedGate gate, boolean holding, Plan.Builder ofMethod) {
    RestoreRevisions revisions = RestoreRevisions.of(settings, source, seen, own, kubernetes, run);
    Restoration restoration =
        mode.prepare(survivor, found, revisions, gate, this::ordinaryGate, ofMethod);
    revisions.describe(
        restoration,
        ofMethod.build().has(RewindBumps.class),
        Labeled.labelOf(settings.survivor()),
        plan);
    Restart order = new Restart(settings.survivor(), restoration.raisesRevisions(), holding);
    return new RestoreExecution.Work(
        gate, restoration, revisions, planRestart(order, restoration, gate, ofMethod), holding);
  }

  /** Says what is lost with the other members, and what keeps each of them off. */
  private void tellOtherMembers(
      MemberFence.Planned fences, LossLine loss, Supplier<List<Sighting>> elsewhere) {
    found.data().tell(source, seen, own, loss, plan);
    found.histories().tellLoss(source, seen, loss);
    draft.tellLost(fences, proof);
    proof.tellOtherPlaces(resumed ? List.of() : elsewhere.get(), plan);
    if (kubernetes) {
      checkServerLists();
    }
  }

  private void tellGuard(Restoration restoration) {
    Optional<String> why = restoration.whyOldMembersMayServe();
    if (why.isEmpty()) {
      plan.fact("old members", "stop when they reach the restored member, and keep their data");
    } else if (!(restoration instanceof RefusedRestoration)) {
      OldClusterRules.warn(
          source instanceof RestoreSource.Survivor
              ? why.get()
              : OldClusterRules.of(found).whyNewId(source).orElse(why.get()),
          seen,
          plan);
    }
  }

  private void refuse(RestoreExecution.Work work, Supplier<List<Sighting>> elsewhere) {
    new RestoreRefusals(settings, survivor, found.data(), proof, elsewhere, run)
        .of(source, seen, own, work.restoration(), work.gate())
        .forEach(plan::refuse);
    if (servesAlready(work)) {
      proof.tellOfEarlierRestore(plan);
    }
  }

  /** {@return whether an earlier attempt has started the restored data} */
  private boolean servesAlready(RestoreExecution.Work work) {
    return !work.replacesData() && seen.status().isPresent();
  }

  /** Says whether the source fits the survivor and the other hosts, and what it lacks. */
  private void tellSource(RestoreExecution.Work work, LossLine loss, Plan.Builder ofMethod) {
    if (work.replacesData()) {
      checkSource(ofMethod.build());
      new NewHostFit(settings, survivor).tell(source, seen, found.data(), plan);
      Plan compared = found.comparison().found();
      plan.addAll(work.gate().isOpen() ? loss.addTo(compared) : compared);
      if (kubernetes) {
        mode.alternatives().forEach(plan::add);
      }
    }
    if (work.replacesData() || found.histories().hasNewWord()) {
      found.histories().tell(source, seen, plan);
    }
  }

  private RestoreExecution.Safeguards planSafeguards(
      RestoreExecution.Work work, MemberFence.Planned fences) {
    OldDataWatch oldData = watchOldData(work);
    Actions missingFences = Actions.NONE;
    if (!work.replacesData() && seen.status().isEmpty()) {
      oldData.pin(plan);
      missingFences = MemberFence.findMissing(settings, seen, fences, plan);
    }
    Consumer<RunContext> refence = missingFences.addTo(plan);
    SafetySnapshots snapshots =
        new SafetySnapshots(
            settings,
            seen.status().isPresent() && work.replacesData(),
            work.holding(),
            seen.status().isEmpty()
                    && work.replacesData()
                    && risks.needsExtraction()
                    && own instanceof SurvivorData.Read read
                ? Optional.of(read.directory())
                : Optional.empty());
    snapshots.describe(Math.max(source.size(), own.size()), plan);
    ApplicationHarm harm = tellHarm(work);
    OldMemberWatch oldMembers =
        new OldMemberWatch(settings, proof, servesAlready(work), draft.inRecovery());
    return new RestoreExecution.Safeguards(oldData, refence, snapshots, harm, risks, oldMembers);
  }

  private OldDataWatch watchOldData(RestoreExecution.Work work) {
    OldDataWatch old =
        work.replacesData()
            ? OldDataWatch.of(settings, seen, own, found.data(), found.histories().revisions(), run)
            : OldDataWatch.ofOthers(settings, seen, found.data(), run);
    if (work.restoration() instanceof DirectRestoration direct && direct.hasRemovedOldData()) {
      old = old.withoutDamageOn(settings.memberName());
    }
    old.tell(!work.replacesData() || mode.discardsOwnData(source), plan);
    return old;
  }

  private ApplicationHarm tellHarm(RestoreExecution.Work work) {
    boolean refused = work.replacesData() && !work.gate().isOpen();
    if (!kubernetes || refused || !(source instanceof RestoreSource.FromSnapshot from)) {
      return ApplicationHarm.NONE;
    }
    ApplicationHarm harm =
        ApplicationHarm.read(settings, from.snapshot(), seen, work.replacesData(), run);
    harm.describe(work.holding() && !settings.forces(Setting.WITHOUT_SAFETY_SNAPSHOTS), plan);
    risks.describe(work.holding(), plan);
    return harm;
  }

  private void checkEarlierAttempt() {
    RestoreCheckpoint.of(run).map(m -> m.refusals(source)).stream()
        .flatMap(List::stream)
        .forEach(plan::refuse);
    RestoreCheckpoint.of(run)
        .flatMap(begun -> RestoreMarker.rolledBack(settings.survivor(), run.runId()))
        .ifPresent(plan::refuse);
  }

  private void checkServerLists() {
    List<EtcdMember> gone =
        seen.lost().stream()
            .filter(member -> !member.peerUrls().contains(settings.peerUrl()))
            .toList();
    settings
        .apiHosts()
        .forEach(host ->
            EtcdServerList.judge(host, survivor.programsOn(host), gone, settings.service(), plan));
  }

  /** Tells how long its restore takes, and refuses content with which etcd would not serve. */
  private void checkSource(Plan ofMethod) {
    boolean uploaded = source.size() > 0;
    long size = uploaded ? source.size() : own.size();
    plan.takes(RestoreTime.of(settings.method().usualTime(), size, uploaded));
    mode.tellOwnData(own, plan);
    for (String program :
        ofMethod.all(EtcdToStart.class).stream().map(EtcdToStart::version).toList()) {
      source
          .serving(own)
          .ifPresent(rules ->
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

  private Actions planRestart(
      Restart order, Restoration restoration, PlannedGate gate, Plan.Builder ofMethod) {
    Plan.Builder restart = Plan.of("restart", settings.survivor().name());
    Consumer<RunContext> hold =
        order.controllersWait() && restoration.inPlace()
            ? planLateHold(gate, restart)
            : acting -> {};
    Consumer<RunContext> act =
        hold.andThen(mode.prepareLift(restart))
            .andThen(survivor.prepareRestart(order, run, restart))
            .andThen(ApiHosts.prepareRestart(settings, order, restart));
    ofMethod.addAll(restart.build());
    return new Actions(restart.build().changes(), act);
  }

  /**
   * An earlier attempt may have moved the survivor's data aside. If an earlier release made that
   * attempt, only its hold tells.
   */
  private boolean wasKubernetes() {
    return RestoreCheckpoint.of(run).filter(begun -> begun.kubernetes() || hasHold()).isPresent();
  }

  private boolean hasHold() {
    return settings.method().holdsControllers()
        && settings.apiHosts().stream().anyMatch(ControllerHold::isThere);
  }

  /** {@return whether the controllers are held} The gate stops them, once quorum is proven lost. */
  private boolean planHold(PlannedGate gate) {
    if (settings.apiHosts().stream()
        .noneMatch(host -> holdPolicy.applies(settings.method(), host, run))) {
      ControllerHoldPolicy.warn(settings.method(), plan);
      if (!settings.method().holdsControllers()) {
        draft.hideRelease();
      }
      return false;
    }
    for (RemoteHost host : gate.isOpen() ? settings.apiHosts() : List.<RemoteHost>of()) {
      Plan.Builder held = Plan.of("hold controllers", host.name());
      ControllerHold hold = holdOn(host);
      hold.describe(held);
      gate.addFence(hold::carryOut, held.build(), plan);
    }
    return true;
  }

  /**
   * An earlier attempt has passed the gate without a hold. The restart leaves the controllers out,
   * and only the record of a hold brings them back.
   */
  private Consumer<RunContext> planLateHold(PlannedGate gate, Plan.Builder restart) {
    List<ControllerHold> holds =
        settings.apiHosts().stream()
            .filter(host -> !ControllerHold.isThere(host))
            .map(this::holdOn)
            .toList();
    for (ControllerHold hold : holds) {
      if (gate.isOpen()) {
        restart.change(hold.change()); // The plan has its warnings already.
      } else {
        hold.describe(restart);
      }
    }
    return acting -> holds.forEach(hold -> hold.carryOut(acting));
  }

  /** The gate and the restart share a hold, since making one tries the host's firewall. */
  private ControllerHold holdOn(RemoteHost host) {
    return holdByHost.computeIfAbsent(
        host.name(),
        _ ->
            ControllerHold.of(
                host,
                survivor.programsOn(host),
                run,
                new ControllerHold.Reason(
                    holdPolicy.isWantedIn(run), risks.findHeld(), acceptsGaps()),
                this::lost));
  }

  /** A run that holds only because it asks a person leaves the gaps to that person. */
  private boolean acceptsGaps() {
    return holdPolicy != ControllerHoldPolicy.ALWAYS
        || settings.forces(Setting.RISKS_OF_OLDER_STATE);
  }

  /** Asked when the restore begins, and the plan has been made. */
  private List<String> lost() {
    return plan.build().facts().stream()
        .filter(fact -> fact.name().equals(FactNames.LOSS))
        .map(Fact::value)
        .toList();
  }
}
