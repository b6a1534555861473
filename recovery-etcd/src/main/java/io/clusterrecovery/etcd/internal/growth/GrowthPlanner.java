package io.clusterrecovery.etcd.internal.growth;

import static java.util.stream.Collectors.joining;

import io.clusterrecovery.Code;
import io.clusterrecovery.Fact;
import io.clusterrecovery.Master;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Poll;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Wait;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.MemberStarter;
import io.clusterrecovery.etcd.MemberStarter.JoiningMember;
import io.clusterrecovery.etcd.MemberStarter.Stage;
import io.clusterrecovery.etcd.Membership;
import io.clusterrecovery.etcd.internal.MemberName;
import io.clusterrecovery.etcd.internal.Quorum;
import io.clusterrecovery.etcd.internal.Urls;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.etcd.internal.history.HistoryGuard;
import io.clusterrecovery.etcd.internal.history.KnownHost;
import io.clusterrecovery.etcd.internal.history.RestoreRecord;
import io.clusterrecovery.etcd.internal.host.HostIdentity;
import io.clusterrecovery.etcd.internal.host.PeerCertificateObserver;
import io.clusterrecovery.etcd.internal.host.PeerCertificateRules;
import io.clusterrecovery.etcd.internal.members.ClusterCalls;
import io.clusterrecovery.etcd.internal.members.VoterReport;
import io.clusterrecovery.etcd.internal.restore.GrowthProof;
import io.clusterrecovery.etcd.internal.status.EtcdService;
import io.clusterrecovery.etcd.internal.status.TakenPort;
import io.clusterrecovery.internal.shared.host.HostAddresses;
import io.clusterrecovery.internal.shared.host.HostPrograms;
import io.clusterrecovery.internal.shared.host.Labeled;
import io.clusterrecovery.internal.shared.plan.Composition;
import io.clusterrecovery.internal.shared.plan.FinishedWork;
import io.clusterrecovery.internal.shared.plan.Permissions;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Looks at voters and new hosts, and makes the plan of a growth. */
public final class GrowthPlanner {
  private static final Duration SETTLE_LIMIT = Duration.ofSeconds(10);
  private static final Duration PACE = Duration.ofMillis(300);

  private final GrowthSettings settings;
  private final RunContext run;
  private final Plan.Builder plan;
  private final Map<String, Map<String, String>> etcdSettings = new ConcurrentHashMap<>();
  private boolean rowsAreChecked;

  public GrowthPlanner(GrowthSettings settings, String operation, RunContext run) {
    this.settings = settings;
    this.run = run;
    this.plan = Plan.of(operation, settings.cluster().toString());
    settings.adds().forEach(a -> a.host().forced().forEach(plan::forced));
  }

  public Prepared<Membership> prepared() {
    try (ClusterCalls calls = new ClusterCalls(EtcdEndpoints.of(settings.cluster()))) {
      return prepare(calls);
    }
  }

  private Prepared<Membership> prepare(ClusterCalls calls) {
    Optional<List<VoterReport>> reports = look(() -> settledReports(calls));
    if (reports.filter(all -> new MembershipRules(all, settings.adds()).isHopeless()).isPresent()) {
      // Each other refusal would follow from this one, and its advice would mislead.
      Refusal why = MembershipRefusals.tooFewHealthy(reports.get());
      return new Prepared<>(
          plan.refuse(why).build(),
          acting -> {
            throw new RefusedException(why, null);
          });
    }
    List<MembershipAction> actions = reports.map(this::actions).orElse(List.of());
    Supplier<GrowthProof.Result> oldCluster = beginProof(reports.orElse(List.of()));
    List<MemberGrowth> growths = new ArrayList<>();
    List<MemberToAdd> joining = new ArrayList<>();
    List<MemberToAdd> unfinished = new ArrayList<>();
    Map<String, String> machines = reports.isPresent() ? machines() : Map.of();
    for (NewHost host : settings.adds().stream().map(add -> ask(add, reports, actions)).toList()) {
      MemberToAdd add = host.add();
      Stage stage = host.stage();
      reports.ifPresent(known -> plan.fact("member " + add.name(), stage.toString()));
      if (stage != Stage.VOTER) {
        unfinished.add(add);
      }
      if (stage == Stage.NEW || stage == Stage.UNSTARTED) {
        look(() -> identity(add, staying(reports.orElse(List.of())), machines))
            .ifPresent(reached -> joining.add(add));
      } else if (stage == Stage.LEARNER && settings.guard().isPresent()) {
        reports.ifPresent(known -> tryPeers(add, known, false));
      }
      look(host.growth()).ifPresent(growths::add);
    }
    reports
        .flatMap(known -> look(() -> alarms(calls, known)))
        .ifPresent(all -> all.forEach(plan::refuse));
    if (!joining.isEmpty()) {
      settings.guard().ifPresent(guard -> checkHosts(guard, joining, reports.orElse(List.of())));
    }
    settings
        .resetGuard()
        .flatMap(guard ->
            look(() -> guard.check(EtcdEndpoints.of(settings.cluster()), joining, run.runId())))
        .ifPresent(all -> all.forEach(plan::refuse));
    check(() -> probeTunnels(unfinished).forEach(plan::refuse));
    addProof(oldCluster);
    // A platform's own tool also waits for certificates, images and the kubelet.
    plan.takes(
        (settings.starter().addsMember() ? "up to several minutes" : "about 20 s")
            + " for each new member");
    growths.sort(Comparator.comparingInt(g -> g.firstOf(actions)));
    actions.forEach(action -> action.change().ifPresent(plan::change));
    List<MembershipAction.Remove> removals =
        actions.stream()
            .flatMap(m -> m instanceof MembershipAction.Remove r ? Stream.of(r) : Stream.empty())
            .toList();
    return new Prepared<>(
        allowFinished(plan.build(), reports.orElse(List.of())),
        acting -> {
          GrowthProof.Result proof = oldCluster.get();
          proof.keepWatch(acting);
          Membership grown =
              new GrowthExecution(settings, removals, growths, acting.at("etcd")).result();
          proof.handOnTo(settings.adds().stream().map(MemberToAdd::host).toList(), acting);
          return grown;
        });
  }

  /** {@return a plan with only the refusals that the growth would meet after a removal} */
  public Plan afterRemovalOf(UnaryOperator<List<VoterReport>> removal, List<RemoteHost> fenced) {
    try (ClusterCalls calls = new ClusterCalls(EtcdEndpoints.of(settings.cluster()))) {
      Optional<List<VoterReport>> now = look(() -> new MembershipObserver(calls).reports());
      now.flatMap(reports -> look(() -> removal.apply(reports)))
          .filter(later -> !MembershipRules.members(later).isEmpty())
          .ifPresent(later -> forecast(calls, now.orElseThrow(), later, fenced));
    }
    Plan all = plan.build();
    Plan.Builder refused = Plan.of(all.operation(), all.target());
    all.refusals().forEach(refused::refuse);
    return refused.build();
  }

  /**
   * {@return the changes that the growth expects after a restore, and the refusals that need no
   * cluster} The restored member list is not known yet, so nothing here depends on it.
   */
  public Plan beforeRestore(Composition.Earlier earlier) {
    Map<String, String> machines = machines();
    for (MemberToAdd add : settings.adds()) {
      check(() -> checkHost(add, earlier, machines));
      add.expectedChanges().forEach(plan::change);
    }
    check(() -> probeTunnels(settings.adds()).forEach(plan::refuse));
    return plan.build();
  }

  /**
   * {@return what the growth expects, if its plan refuses a name that an earlier step will correct}
   * All other refusals stay.
   */
  public static Optional<Plan> findDeferred(
      GrowthSettings settings, Plan now, Composition.Earlier earlier) {
    List<String> corrected =
        settings.adds().stream()
            .map(add -> Urls.host(add.peerUrl()))
            .filter(name -> earlier.findRecord(name).isPresent())
            .toList();
    List<Refusal> lasting =
        now.refusals().stream()
            .filter(why ->
                why.code() != Code.NAME_RESOLUTION
                    || corrected.stream().noneMatch(why.found()::contains))
            .toList();
    if (lasting.equals(now.refusals())) {
      return Optional.empty();
    }
    Plan.Builder expected = Plan.of(now.operation(), now.target());
    now.facts().forEach(fact -> expected.fact(fact.name(), fact.value()));
    now.forced().forEach(expected::forced);
    lasting.forEach(expected::refuse);
    settings.adds().forEach(add -> add.expectedChanges().forEach(expected::change));
    return Optional.of(expected.build());
  }

  private void checkHost(
      MemberToAdd add, Composition.Earlier earlier, Map<String, String> machines) {
    RemoteHost host = add.host();
    HostPrograms.refusal(host).ifPresent(plan::refuse);
    String name = Urls.host(add.peerUrl());
    HostIdentity identity = HostIdentity.resolving(host, Set.of(name));
    new HostIdentityRules(machines).refusals(add, identity, List.of()).forEach(plan::refuse);
    machines.put(add.name(), identity.machineId());
    // The restore fences an old master's host, and the growth then moves its data aside.
    MemberStarter starter = settings.starter();
    (earlier.changesHost(host.name())
            ? starter.check(add.name(), host)
            : starter.checkNew(add.name(), host))
        .forEach(plan::refuse);
    boolean willLeadHere =
        earlier
            .findRecord(name)
            .map(values ->
                values.stream()
                    .anyMatch(one ->
                        Master.isIpAddress(one)
                            && HostAddresses.contain(identity.addresses(), one)))
            .orElseGet(() -> identity.leadsHere(name));
    if (!willLeadHere) {
      plan.warn(
          "The peer URL of %s has %s, which does not lead to %s, also after the changes that the earlier steps have planned. The member cannot join until it does."
              .formatted(add.name(), name, Labeled.labelOf(host)));
    }
  }

  /** {@return the refusals of the tunnels by which the growth will ask these members} */
  public List<Refusal> probeTunnels(List<MemberToAdd> adds) {
    EtcdEndpoints cluster = EtcdEndpoints.of(settings.cluster());
    if (cluster.through().isEmpty()) {
      return List.of();
    }
    return Concurrently.map(
            adds,
            add ->
                add.expectedClientUrl(etcdSettings(add), cluster.first())
                    .flatMap(cluster::probeTunnel))
        .stream()
        .flatMap(Optional::stream)
        .toList();
  }

  /**
   * The members that will leave still run {@code now}, and are no old cluster. Their own lists do
   * not count, since somebody may have forced a new cluster there.
   */
  private void forecast(
      ClusterCalls calls,
      List<VoterReport> now,
      List<VoterReport> reports,
      List<RemoteHost> fenced) {
    List<String> staying = reports.stream().map(report -> report.voter().id()).toList();
    Supplier<GrowthProof.Result> oldCluster =
        beginProof(now.stream().filter(report -> staying.contains(report.voter().id())).toList());
    actions(reports);
    check(() -> alarms(calls, reports).forEach(plan::refuse));
    Map<String, String> machines = machines();
    for (MemberToAdd add : settings.adds()) {
      Stage stage = MembershipRules.stage(staying(reports), add);
      if (stage == Stage.UNSTARTED || stage == Stage.LEARNER) {
        tryPeers(add, reports, true);
      } else if (stage == Stage.NEW
          && look(() -> identity(add, staying(reports), machines)).isPresent()) {
        tryPeers(add, reports, true);
        // Other starters set the host up themselves, and rely on steps that have not run yet.
        if (settings.guard().isPresent() || add.addedByStarter()) {
          check(() -> forecastStart(add, reports, fenced.contains(add.host())));
        }
      }
    }
    addProof(oldCluster);
  }

  /** A growth that is done already must not report success beside the old cluster either. */
  private Supplier<GrowthProof.Result> beginProof(List<VoterReport> reports) {
    List<EtcdMember> present = MembershipRules.members(reports);
    boolean needsRecord =
        !Permissions.of(run).isWatchingOldCluster()
            && !Composition.mayFollowRestore(run)
            && mayBeJustRestored(reports);
    return present.isEmpty()
        ? () -> GrowthProof.Result.NONE
        : Concurrently.supply(() -> settings.proof().check(present, needsRecord));
  }

  /**
   * {@return whether the cluster may come from a restore, and has not grown back} A restore raises
   * the revisions, unless its etcd is too old for that.
   */
  private static boolean mayBeJustRestored(List<VoterReport> reports) {
    return reports.size() < 3
        && reports.stream()
            .flatMap(report -> report.status().stream())
            .anyMatch(status ->
                status.revision() >= RestoreRecord.BUMP
                    || !EtcdVersion.restoreBumps(status.version()));
  }

  /** If the old cluster is on the new hosts, the comparison of their data has said more. */
  private void addProof(Supplier<GrowthProof.Result> oldCluster) {
    look(oldCluster)
        .map(GrowthProof.Result::plan)
        .filter(found ->
            plan.build().refusals().stream().noneMatch(why -> why.code() == Code.TWO_CLUSTERS))
        .ifPresent(plan::addAll);
  }

  /** An etcd that still runs there is no obstacle if the host will be fenced. */
  private void forecastStart(MemberToAdd add, List<VoterReport> reports, boolean fenced) {
    Plan.Builder later = Plan.of("start", add.name());
    JoiningMember joining = add.joining(Stage.NEW, reports);
    MemberStarter.Start start = settings.starter().prepareStart(joining, run, later);
    later.build().refusals().stream()
        .filter(refusal -> !fenced || refusal.code() != Code.MEMBER_ALREADY_THERE)
        .forEach(plan::refuse);
    NewEtcdRules.of(add, reports).refusals(start).forEach(plan::refuse);
    if (fenced) {
      service()
          .flatMap(service ->
              TakenPort.afterFence(
                  joining,
                  settings.guard().orElseThrow().observer().members().directory(add.host()),
                  service))
          .ifPresent(plan::refuse);
    }
  }

  private void checkHosts(
      HistoryGuard guard, List<MemberToAdd> joining, List<VoterReport> reports) {
    List<CompletableFuture<List<Refusal>>> tried =
        joining.stream()
            .map(
                add -> Concurrently.start(() -> askPeers(add, reports, add.replaces().isPresent())))
            .toList();

    List<KnownHost> hosts =
        joining.stream()
            .map(add -> KnownHost.of(add.name(), KnownHost.Part.IS_NEW, add.host()))
            .toList();
    Supplier<Plan> compared =
        Concurrently.supply(() -> {
          Plan.Builder own = Plan.of("compare", settings.cluster().toString());
          guard.check(EtcdEndpoints.of(settings.cluster()), hosts, own);
          return own.build();
        });
    tried.forEach(host -> check(() -> Concurrently.join(host).forEach(plan::refuse)));
    look(compared).ifPresent(plan::addAll);
  }

  private void tryPeers(MemberToAdd add, List<VoterReport> reports, boolean beforeRemoval) {
    check(() -> askPeers(add, reports, beforeRemoval).forEach(plan::refuse));
  }

  private List<Refusal> askPeers(
      MemberToAdd add, List<VoterReport> reports, boolean beforeRemoval) {
    JoinConnection connection =
        new JoinConnection(
            add.host(), add.peerUrl(), etcdSettings(add), settings.starter().needsClientPorts());
    // A later member has to reach an earlier one, and the other way round.
    List<RemoteHost> others =
        Stream.concat(
                settings.probeHosts().stream(), settings.adds().stream().map(MemberToAdd::host))
            .filter(host -> !host.equals(add.host()))
            .distinct()
            .toList();
    if (beforeRemoval) {
      return connection.beforeRemoval(reports, others, false);
    }
    // An earlier step may still open the ports.
    return Composition.hasEarlierWork(run)
        ? connection.rejections(reports)
        : connection.beforeAdding(reports);
  }

  /** Reads outside the map's lock, so that one host does not hold up another. */
  private Map<String, String> etcdSettings(MemberToAdd add) {
    Map<String, String> known = etcdSettings.get(add.name());
    if (known == null) {
      known = service().map(service -> service.settings(add.host())).orElse(Map.of());
      etcdSettings.put(add.name(), known);
    }
    return known;
  }

  private Optional<EtcdService> service() {
    return settings.guard().flatMap(guard -> guard.observer().service());
  }

  private void check(Runnable check) {
    look(() -> {
      check.run();
      return true;
    });
  }

  /** The planned actions; the last of it may be why nothing is. */
  private List<MembershipAction> actions(List<VoterReport> reports) {
    reports.forEach(r -> plan.fact("voter " + MemberName.label(r.voter()), r.shown()));
    MembershipRules rules = new MembershipRules(reports, settings.adds());
    rules
        .againstReplacing(w -> findReplaced(w, reports).findAny().isPresent())
        .forEach(plan::refuse);
    look(() -> new ReplacedMembers(settings.adds()).signsOfLife(rules.dead()))
        .ifPresent(signs -> signs.forEach(plan::refuse));
    rules.takenForSuccessors().forEach(member -> requireSuccessor(member, reports));
    List<MembershipAction> actions = MembershipForecast.of(reports, settings.adds());
    for (MembershipAction action : actions) {
      if (action instanceof MembershipAction.Refuse refuse) {
        refuse.why().forEach(plan::refuse);
      } else if (action instanceof MembershipAction.Add add
          && add.role() == EtcdMember.Role.VOTER) {
        noteVoter(add);
      } else if (action instanceof MembershipAction.Complete && actions.size() == 1) {
        rules.inFlight().forEach(why -> plan.note(why.found()));
      }
    }
    return actions;
  }

  private void requireSuccessor(EtcdMember member, List<VoterReport> reports) {
    if (settings.adds().stream()
        .filter(add -> add.replaces(member))
        .flatMap(add -> findReplaced(add, reports))
        .anyMatch(old -> !old.id().equals(member.id()))) {
      plan.warn(
          "Member %s (%s) has replaced an earlier one of that name. To replace it again, stop its etcd first."
              .formatted(member.name(), member.id()));
    } else {
      plan.refuse(MembershipRefusals.aliveOrSuccessor(member));
    }
  }

  /** Replacing a member is a cure for its alarm, and a learner with an alarm is removed later. */
  private List<Refusal> alarms(ClusterCalls calls, List<VoterReport> reports) {
    if (reports.stream().noneMatch(VoterReport::isHealthy)) {
      return List.of();
    }
    calls.learn(reports);
    List<String> voters =
        staying(reports).stream().filter(EtcdMember::votes).map(EtcdMember::id).toList();
    Alarms alarms = Alarms.read(calls, run).of(voters);
    return alarms.isEmpty() ? List.of() : List.of(alarms.refusal());
  }

  private Stream<ReplacedMember> findReplaced(MemberToAdd add, List<VoterReport> reports) {
    String cluster = VoterReport.clusterId(reports).orElse("");
    return look(() -> ReplacedMember.on(add.host())).stream()
        .flatMap(List::stream)
        .filter(replaced -> replaced.clusterId().equals(cluster))
        .filter(replaced -> add.replaces().filter(replaced::isCalled).isPresent());
  }

  private void noteVoter(MembershipAction.Add add) {
    String name = add.wanted().name();
    plan.note(
        (add.wanted().addedByStarter()
                ? "The tool that starts %s adds it as a voter, so it counts for quorum before it has started."
                : "This version of etcd has no learners, so %s is added as a voter and counts for quorum before it has started.")
            .formatted(name));
    Quorum after = new Quorum(add.voters() + 1);
    if (add.voters() == 1) {
      plan.warn(
          "Until %s has started, etcd does not answer, because a cluster of 2 voters needs both. If the new host fails during this time, etcd stays down until the host is back, or until you restore the survivor again."
              .formatted(name));
    } else if (add.voters() == after.needed()) {
      plan.warn(
          "Until %s has started, all %s other voters must keep running (%s)."
              .formatted(name, add.voters(), after));
    }
  }

  /** A failed look is a reason to refuse, and hides no reason found elsewhere. */
  private <T> Optional<T> look(Supplier<T> source) {
    try {
      return Optional.of(source.get());
    } catch (RefusedException e) {
      e.refusals().forEach(plan::refuse);
    } catch (RecoveryException e) {
      plan.refuse(e.code(), e.found(), e.next());
    }
    return Optional.empty();
  }

  /**
   * Voters learn of a change one after the other, and a new voter may not serve reads at once. So
   * the SDK looks again for a few seconds before it judges.
   */
  private List<VoterReport> settledReports(ClusterCalls calls) {
    MembershipObserver observer = new MembershipObserver(calls);
    Duration start = run.clock().elapsed();
    return run.await(
        Wait.named("the voters show the same member list", SETTLE_LIMIT.multipliedBy(2))
            .every(PACE),
        () -> {
          List<VoterReport> reports = observer.reports();
          boolean late = run.clock().elapsed().minus(start).compareTo(SETTLE_LIMIT) > 0;
          return late || isSettled(reports)
              ? Poll.done(reports)
              : Poll.notYet("the voters do not agree yet");
        });
  }

  private boolean isSettled(List<VoterReport> reports) {
    return !new MembershipAgreement(reports).mayYetCome()
        && reports.stream().noneMatch(r -> !r.isHealthy() && isNewVoter(r.voter()));
  }

  private boolean isNewVoter(EtcdMember voter) {
    return voter.started()
        && settings.adds().stream().anyMatch(add -> add.isListedAs(voter) && !add.replaces(voter));
  }

  /**
   * A host that is being asked.
   *
   * @param growth waits for the starter, and adds its findings to the plan
   */
  private record NewHost(MemberToAdd add, Stage stage, Supplier<MemberGrowth> growth) {}

  /** Where the members are not known, data on a new host may be right, and is not judged. */
  private NewHost ask(
      MemberToAdd add, Optional<List<VoterReport>> reports, List<MembershipAction> actions) {
    Stage stage =
        reports.map(known -> MembershipRules.stage(staying(known), add)).orElse(Stage.VOTER);
    // After an interrupt the work may go on, so it hands its findings over only at its end.
    AtomicReference<Plan> findings = new AtomicReference<>();
    Supplier<MemberGrowth> work =
        () -> {
          Plan.Builder own = Plan.of("start", add.name());
          try {
            return growth(add, stage, reports.orElse(List.of()), actions, own);
          } finally {
            findings.set(own.build());
          }
        };
    // A caller's own starter need not be thread-safe.
    Supplier<MemberGrowth> growth = service().isPresent() ? Concurrently.supply(work) : work;
    return new NewHost(
        add,
        stage,
        () -> {
          try {
            return growth.get();
          } finally {
            Optional.ofNullable(findings.get()).ifPresent(plan::addAll);
          }
        });
  }

  private List<EtcdMember> staying(List<VoterReport> reports) {
    List<EtcdMember> dead = new MembershipRules(reports, settings.adds()).dead();
    return MembershipRules.members(reports).stream().filter(m -> !dead.contains(m)).toList();
  }

  /**
   * The machine ids of hosts of members that are there, and, as they are looked at, of new ones.
   */
  private Map<String, String> machines() {
    Map<String, String> machines = new LinkedHashMap<>();
    settings
        .hosts()
        .forEach((name, host) ->
            look(() -> HostIdentity.of(host, List.of()))
                .ifPresent(seen -> machines.put(name, seen.machineId())));
    return machines;
  }

  private HostIdentity identity(
      MemberToAdd add, List<EtcdMember> staying, Map<String, String> machines) {
    HostPrograms.refusal(add.host()).ifPresent(plan::refuse);
    HostIdentity host = HostIdentity.of(add.host(), staying);
    new HostIdentityRules(machines).refusals(add, host, staying).forEach(plan::refuse);
    if (!rowsAreChecked) {
      new MemberListingRules(staying, host.resolved()).refusals().forEach(plan::refuse);
      certificates(add.host(), staying);
      rowsAreChecked = true;
    }
    machines.put(add.name(), host.machineId());
    return host;
  }

  private void certificates(RemoteHost from, List<EtcdMember> staying) {
    PeerCertificateRules rules =
        new PeerCertificateRules(new PeerCertificateObserver(from).at(staying));
    rules.refusals().forEach(plan::refuse);
    rules.notes().forEach(plan::note);
  }

  private MemberGrowth growth(
      MemberToAdd add,
      Stage stage,
      List<VoterReport> reports,
      List<MembershipAction> actions,
      Plan.Builder own) {
    MemberStarter.Start start =
        settings.starter().prepareStart(add.joining(stage, reports), run, own);
    if (stage == Stage.NEW || stage == Stage.UNSTARTED) {
      NewEtcdRules.of(add, reports).refusals(start).forEach(own::refuse);
    }
    start.limitSync(settings.syncLimit());
    start.clearing().ifPresent(own::change);
    return MemberGrowth.of(add, stage, start, actions);
  }

  /** Somebody else may make the new members voters, with the health and a version of the others. */
  private Plan allowFinished(Plan planned, List<VoterReport> reports) {
    List<Fact> done = new ArrayList<>(planned.facts());
    done.removeIf(fact -> FinishedWork.isAdvice(fact, planned));
    for (MemberToAdd add : settings.adds()) {
      Fact votes = new Fact("member " + add.name(), Stage.VOTER.toString());
      done.replaceAll(fact -> fact.name().equals(votes.name()) ? votes : fact);
      reports.stream()
          .filter(VoterReport::isHealthy)
          .map(VoterReport::shown)
          .distinct()
          .forEach(state -> done.add(new Fact("voter " + add.name(), state)));
    }
    return FinishedWork.allow(planned, done);
  }
}
