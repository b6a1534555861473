package io.clusterrecovery.site;

import io.clusterrecovery.Code;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.Link;
import io.clusterrecovery.LostMastersRecovery;
import io.clusterrecovery.LostMastersRecoveryBuilder;
import io.clusterrecovery.Master;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Preflight;
import io.clusterrecovery.Recovered;
import io.clusterrecovery.RecoveryOrder;
import io.clusterrecovery.RecoveryPart;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.TargetPool;
import io.clusterrecovery.etcd.EtcdDiagnoser;
import io.clusterrecovery.etcd.EtcdStore;
import io.clusterrecovery.etcd.HistoryCheck;
import io.clusterrecovery.etcd.MemberRetirer;
import io.clusterrecovery.etcd.MemberStarter;
import io.clusterrecovery.etcd.QuorumRestorer;
import io.clusterrecovery.etcd.QuorumRestorerBuilder;
import io.clusterrecovery.etcd.RestoreResult;
import io.clusterrecovery.internal.shared.Concurrently;
import io.clusterrecovery.internal.shared.ForwardingStep;
import io.clusterrecovery.internal.shared.MasterIdentity;
import io.clusterrecovery.internal.shared.MasterNames;
import io.clusterrecovery.internal.shared.OpenTasks;
import io.clusterrecovery.internal.shared.SettlingStep;
import io.clusterrecovery.internal.shared.Task;
import io.clusterrecovery.internal.shared.TaskSubject;
import io.clusterrecovery.k8s.ApiTunnel;
import io.clusterrecovery.k8s.CleanReport;
import io.clusterrecovery.k8s.ClusterCleaner;
import io.clusterrecovery.k8s.ControlPlane;
import io.clusterrecovery.k8s.CsrApprover;
import io.clusterrecovery.k8s.EndpointCheck;
import io.clusterrecovery.k8s.Machines;
import io.clusterrecovery.k8s.ReleaseCheck;
import io.clusterrecovery.site.internal.discovery.ClusterApi;
import io.clusterrecovery.site.internal.remedy.KubeletLogin;
import io.clusterrecovery.site.internal.remedy.LivingTargets;
import io.clusterrecovery.site.internal.remedy.PatientStep;
import io.clusterrecovery.site.internal.remedy.PlanCheck;
import io.clusterrecovery.site.internal.remedy.SiteLayout;
import io.clusterrecovery.site.internal.remedy.SkippedStep;
import io.clusterrecovery.site.internal.remedy.UnusablePort;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Puts the recovery of a site together from the operations of the SDK. */
record SiteRecovery(RecoverySite site, SiteSettings settings) {

  private static final String ETCD_ALONE =
      "The SDK knows of no API server for this etcd, and recovers etcd alone. If Kubernetes uses it, give each host of an API server the role 'api' in a site file.";
  private static final String LOCKS = "free locks of dead leaders";
  private static final String WEBHOOKS = "suspend webhooks that block";
  private static final String ENDPOINT = "try the cluster's endpoint";
  private static final String FIRST_TARGET = "let the load balancer send to the first master";
  private static final String GROWTH = "grow etcd by the new hosts";

  /** {@return the recovery that begins with a restore} */
  LostMastersRecoveryBuilder<RestoreResult> builder() {
    LostMastersRecoveryBuilder<RestoreResult> recovery =
        etcdParts(LostMastersRecovery.restoring(restorer()), true);
    layout().first().ifPresent(first -> addSetUp(recovery, first));
    if (!settings.masters().there().isEmpty()) {
      recovery.check(newHostsData());
    }
    if (layout().hasKubernetes()) {
      recovery
          .beforeRelease(ReleaseCheck.on(settings.kubernetes(), lostNames().toArray(String[]::new)))
          .optionallyAfter(RecoveryPart.RESTORE, LOCKS, found -> locks(at(found)))
          .describe(
              LOCKS,
              "delete the leases of controllers that have ended, and suspend webhooks whose service is down")
          .describe(
              RecoveryPart.API.title(),
              "wait until it works on %s, with its controllers".formatted(apiHosts().get(0).name())
                  + (settings.joinsByKubeadm() ? RestoredNodes.INTENT : ""))
          .api(found -> new RestoredNodes(site, settings, found.restored()).addTo(api(at(found))))
          .cleaning(found -> cleaner(afterRestore(at(found), found.masters()), LOCKS))
          .describe(RecoveryPart.CLEANING.title(), cleaningIntent());
    } else {
      recovery.check(new PlanCheck("look for Kubernetes", "", plan -> plan.warn(ETCD_ALONE)));
    }
    if (!settings.masters().any()
        && settings.lost().size() > (layout().first().isPresent() ? 1 : 0)) {
      recovery.check(
          new PlanCheck(
              "look for new masters",
              "",
              plan ->
                  OpenTasks.plan(
                      plan, Task.about(TaskSubject.MISSING_MASTERS.name(), growthTask()))));
    }

    return withNewMasters(recovery, true, layout().first().isPresent());
  }

  /**
   * Masters that join one by one need the cluster's endpoint, so its load balancer gets a target
   * early.
   */
  private void addSetUp(LostMastersRecoveryBuilder<RestoreResult> recovery, FirstMaster first) {
    Master master = settings.survivor();
    recovery
        .setUp(new CheckedSetUp(first.setUp(), restorer()).asStep())
        .describe(
            RecoveryPart.RESTORE.title(),
            "prove again that the old members are off, restore the snapshot on %s, and start etcd and the API server"
                .formatted(master.name()));
    settings
        .balancer()
        .filter(any -> settings.order() == RecoveryOrder.ONE_BY_ONE)
        .ifPresent(
            pool ->
                recovery
                    .after(
                        RecoveryPart.DNS,
                        FIRST_TARGET,
                        found -> pool.serving(List.of(master.address()), List.of()))
                    .describe(FIRST_TARGET, "register " + master.address()));
    first.addSteps(recovery);
  }

  /** {@return the recovery that begins with another step, while etcd has quorum} */
  LostMastersRecoveryBuilder<RestoreResult> startingWith(
      RecoveryStep<RestoreResult> first, boolean movesEndpoint) {
    LostMastersRecoveryBuilder<RestoreResult> recovery =
        etcdParts(
            LostMastersRecovery.startingWith(
                SiteFileTask.addTo(first, SiteFileTask.onlyShrinks(settings))),
            false);
    if (layout().hasKubernetes() && (settings.masters().any() || !settings.lost().isEmpty())) {
      recovery
          .optionallyAfter(
              RecoveryPart.RESTORE,
              WEBHOOKS,
              found -> leftovers(at(found), List.of()).only("blocking-webhooks").build())
          .describe(WEBHOOKS, "suspend admission webhooks whose service is down")
          .cleaning(found -> cleaner(leftovers(at(found), found.masters()), WEBHOOKS))
          .describe(RecoveryPart.CLEANING.title(), cleaningIntent());
    }
    List<String> unknown =
        settings.masters().names().stream().filter(name -> !lostNames().contains(name)).toList();
    if (layout().stacked() && !unknown.isEmpty()) {
      recovery.check(new LeftNodes(settings.kubernetes(), unknown, this::findOwnOldNodes));
    }
    return withNewMasters(recovery, false, movesEndpoint);
  }

  /**
   * {@return the new masters that have a Node with their name and address} kubeadm refuses to join
   * while that is Ready.
   */
  List<String> findOwnOldNodes() {
    List<Master> fresh = settings.masters().there();
    if (!settings.joinsByKubeadm() || fresh.isEmpty()) {
      return List.of();
    }
    Set<Master> nodes = NodeLook.readMarks(settings::kubernetes, fresh).marks().keySet();
    return fresh.stream()
        .filter(
            master ->
                nodes.stream()
                    .anyMatch(
                        node ->
                            node.name().equals(master.name())
                                && MasterIdentity.of(master).hasAddress(node.address())))
        .map(Master::name)
        .toList();
  }

  /** Redundancy comes first: hosts that are there join before anything waits for the API. */
  private LostMastersRecoveryBuilder<RestoreResult> etcdParts(
      LostMastersRecoveryBuilder<RestoreResult> recovery, boolean restored) {
    recovery
        .survivors(
            Stream.of(List.of(settings.survivor()), layout().staying(), layout().rejoining())
                .flatMap(List::stream)
                .toArray(Master[]::new))
        .lost(
            Stream.concat(settings.lost().stream(), layout().retired().stream())
                .toArray(Master[]::new))
        .order(layout().stacked() ? settings.order() : RecoveryOrder.GROWTH_LAST)
        .check(
            ofLiving(
                mastersThere().toList(),
                all -> Preflight.of(all.stream().map(site::host).toList()).build()))
        .check(
            ofLiving(
                layout().rejoining(),
                all ->
                    new PlanCheck(
                        "check the hosts that join",
                        "",
                        plan -> checkJoining(all, restored, plan))));
    if (settings.givenOrder().isEmpty()) {
      recovery.startEarly();
    }
    if (!layout().rejoining().isEmpty()) {
      recovery
          .after(RecoveryPart.RESTORE, Rejoin.TITLE, found -> new Rejoin(site, settings, restored))
          .describe(Rejoin.TITLE, Rejoin.intent(layout().rejoining()));
    }
    boolean nodes = layout().stacked() && settings.masters().any();
    settings.masters().addTo(recovery, nodes ? Optional.of(this::approver) : Optional.empty());
    settings.dns().ifPresent(dns -> recovery.dns(dns, settings.names().toArray(String[]::new)));
    if (settings.masters().any() || layout().first().isPresent()) {
      requireUsableCloud();
      settings.balancer().map(this::withoutDeadHosts).ifPresent(recovery::balancer);
    } else {
      recovery.optionalDnsAndBalancer();
      settings
          .balancer()
          .ifPresent(pool -> recovery.balancer(new LateTargets(withoutDeadHosts(pool), settings)));
    }

    return recovery;
  }

  private TargetPool withoutDeadHosts(TargetPool pool) {
    return layout().rejoining().isEmpty() ? pool : new LivingTargets(pool, site.deadHosts());
  }

  private <R> RecoveryStep<R> ofLiving(
      List<Master> masters, Function<List<Master>, RecoveryStep<R>> check) {
    return new ForwardingStep<>(
        check.apply(masters),
        run -> check.apply(site.deadHosts().toCheck(masters, run)).prepare(run));
  }

  private LostMastersRecoveryBuilder<RestoreResult> withNewMasters(
      LostMastersRecoveryBuilder<RestoreResult> recovery, boolean restored, boolean setsEndpoint) {
    new FreshBackup(site, settings).addTo(recovery, restored);
    if (layout().stacked()) {
      recovery.nodes(this::nodes);
      if (restored) {
        settings.platform().addRenewal(recovery, site);
      }
    }
    if (settings.masters().any()) {
      addGrowth(recovery);
    }
    if (layout().hasKubernetes() && !setsEndpoint) {
      recovery.check(endpoint(settings.masters().there(), List.of()));
    }
    // Last, so that DNS and load balancer are corrected, and the backup is kept in any case.
    return !layout().hasKubernetes()
        ? recovery
        : recovery
            .after(
                RecoveryPart.BACKUP,
                ENDPOINT,
                found ->
                    new BalancerTask(site, settings, found.masters())
                        .addTo(
                            withSiteFileTask(
                                new WholeProof(site, settings, found.masters())
                                    .addTo(endpoint(found.masters(), found.masters())),
                                found)))
            .describe(ENDPOINT, "check that the masters reach the API there, and are whole");
  }

  /** The platform's growth may change only what has the name of a new master. */
  private void addGrowth(LostMastersRecoveryBuilder<RestoreResult> recovery) {

    boolean renamed =
        settings.masters().there().stream()
            .anyMatch(master -> layout().members().apply(master).isPresent());
    if (layout().stacked() && !renamed) {
      settings.platform().addGrowth(recovery, site);
    } else {
      recovery
          .after(RecoveryPart.GROWTH, GROWTH, this::growth)
          .describe(
              GROWTH, "add %s to etcd".formatted(String.join(", ", settings.masters().names())));
    }
  }

  /** Without Kubernetes, no later step is sure to run. */
  private RecoveryStep<?> growth(Recovered<RestoreResult> found) {
    RecoveryStep<?> growth =
        SettlingStep.joining(
            site.expander(found.masters()).starter(newStarter().orElseThrow()).build(),
            found.masters());
    return layout().hasKubernetes() ? growth : withSiteFileTask(growth, found);
  }

  private RecoveryStep<?> withSiteFileTask(RecoveryStep<?> step, Recovered<RestoreResult> found) {
    return SiteFileTask.addTo(step, SiteFileTask.lacksAny(layout(), found.masters()));
  }

  /** A host without an API server cannot join by kubeadm; its etcd has to be set up already. */
  Optional<MemberStarter> newStarter() {
    return layout().stacked() ? settings.platform().joining(site) : settings.platform().rejoining();
  }

  /** Without a restore, the first plan forecasts the growth, and so judges the new hosts' data. */
  private void checkJoining(List<Master> rejoining, boolean restored, Plan.Builder plan) {
    for (Master master : rejoining) {
      settings
          .platform()
          .rejoining()
          .ifPresent(
              starter ->
                  starter
                      .check(settings.memberName(master), site.host(master))
                      .forEach(plan::refuse));
    }
    for (Master master : settings.masters().there()) {
      String member = settings.memberName(master);
      newStarter()
          .map(
              starter ->
                  restored && !mayBeFenced(master)
                      ? starter.checkNew(member, site.host(master))
                      : starter.check(member, site.host(master)))
          .orElse(List.of())
          .stream()
          .filter(refusal -> restored || !isForTakeover(refusal))
          .forEach(plan::refuse);
    }
    checkKubelets(restored, plan);
    if (settings.masters().any() && layout().stacked() && layout().first().isEmpty()) {
      settings.platform().checkAdmission(site).forEach(plan::refuse);
    }
    if (settings.masters().any() && isOfClusterApi()) {
      plan.warn(ClusterApi.joinWarning(settings.masters().names()));
    }
    if (settings.platform().rejoining().isPresent()
        && !settings.platform().rejoinsAfterRestore()
        && !settings.remaining().isEmpty()) {
      plan.remains(
          "Let the fenced masters join again, such as with 'recover add': %s."
              .formatted(names(settings.remaining())));
    }
    probeTunnels(rejoining, plan);
    layout().description().ifPresent(cluster -> cluster.tellScope(plan));
    masterNames().addTo(plan);
    if (layout().stacked()) {
      layout().retired().forEach(master -> plan.remains(retirementTask(master)));
    }
  }

  /**
   * In a change of masters, {@link JoinPreparation} decides whether a host that kubeadm has set up
   * may join.
   */
  private boolean isForTakeover(Refusal refusal) {
    return refusal.code() == Code.MEMBER_ALREADY_THERE && settings.joinsByKubeadm();
  }

  /**
   * A takeover makes this check itself. The SDK may have no login on masters that an operator adds.
   */
  private void checkKubelets(boolean restored, Plan.Builder plan) {
    if (layout().stacked()
        && settings.platform().rejoining().isPresent()
        && (restored || !settings.joinsByKubeadm())) {
      List<Master> fresh =
          Stream.concat(
                  layout().first().map(any -> settings.survivor()).stream(),
                  settings.masters().there().stream())
              .toList();
      Concurrently.map(
              fresh,
              master -> KubeletLogin.check(master, site.host(master), settings.nodeNames(master)))
          .forEach(refusal -> refusal.ifPresent(plan::refuse));
    }
  }

  /** The restore fences the host of an old master, and the growth then moves damaged data aside. */
  private boolean mayBeFenced(Master fresh) {
    return Stream.concat(settings.lost().stream(), settings.remaining().stream())
        .anyMatch(old -> MasterIdentity.isSameHost(old, fresh));
  }

  /** The steps that need these tunnels are planned only after the first changes. */
  private void probeTunnels(List<Master> rejoining, Plan.Builder plan) {
    probeGrowth(rejoining, settings.platform()::rejoining, plan);
    probeGrowth(settings.masters().there(), this::newStarter, plan);
    if (layout().hasKubernetes()) {
      ApiTunnel.probe(settings.kubernetes()).ifPresent(plan::refuse);
    }
  }

  private void probeGrowth(
      List<Master> masters, Supplier<Optional<MemberStarter>> starter, Plan.Builder plan) {
    if (!masters.isEmpty()) {
      starter
          .get()
          .ifPresent(
              how ->
                  site.expander(masters).starter(how).build().probeTunnels().forEach(plan::refuse));
    }
  }

  /** The node of a successor with the same name must stay. */
  private String retirementTask(Master old) {
    return settings.masters().names().contains(old.name())
        ? "Take the old host of %s at %s out of service.".formatted(old.name(), old.address())
        : "Drain and delete the node %s, and take its host out of service.".formatted(old.name());
  }

  private String growthTask() {
    String lost = names(settings.lost().stream().filter(old -> !isFirstMaster(old)).toList());
    return isOfClusterApi()
        ? ClusterApi.growthTask(lost)
        : "Add new masters in place of %s, such as with 'recover add'.".formatted(lost);
  }

  private boolean isOfClusterApi() {
    return layout().stacked()
        && layout().first().isEmpty()
        && ClusterApi.owns(site.host(settings.survivor()), settings.platform().restoreMethod(site));
  }

  private boolean isFirstMaster(Master lost) {
    return layout().first().isPresent() && MasterIdentity.isSameHost(lost, settings.survivor());
  }

  /** {@return a builder of a removal through the survivor} */
  MemberRetirer.Builder retirer() {
    MemberRetirer.Builder retirer =
        MemberRetirer.on(settings.etcd(), settings.platform().restoreMethod(site))
            .hostOf(settings.memberName(settings.survivor()), site.host(settings.survivor()));
    settings.keptMember().ifPresent(retirer::keepClusterOf);
    return retirer;
  }

  /** A host that is given as new may have data, which the growth would move aside. */
  private HistoryCheck newHostsData() {
    HistoryCheck.Builder check =
        HistoryCheck.by(settings.platform().restoreMethod(site))
            .staying(
                settings.memberName(settings.survivor()),
                site.host(settings.survivor()),
                settings::etcd);
    settings
        .masters()
        .there()
        .forEach(master -> check.joining(settings.memberName(master), site.host(master)));
    Stream.of(List.of(settings.survivor()), settings.lost(), settings.remaining())
        .flatMap(List::stream)
        .forEach(old -> check.memberAt(settings.memberName(old), old));
    settings.keptMember().ifPresent(check::keepClusterOf);
    return check.build();
  }

  /** {@return that removal, which also fences the hosts that join again} */
  MemberRetirer fenceRejoining(MemberRetirer.Builder fencing) {
    site.deadHosts()
        .leaveOutOf(layout().rejoining())
        .forEach(
            master ->
                fencing.fenceIfUnlisted(
                    settings.memberName(master), settings.peerUrl(master), site.host(master)));
    return fencing.build();
  }

  QuorumRestorer restorer() {
    return restorerBuilder().build();
  }

  QuorumRestorerBuilder restorerBuilder() {
    Master survivor = settings.survivor();
    QuorumRestorerBuilder restorer =
        settings
            .limits()
            .set(
                WaitLimit.RESTORE,
                QuorumRestorer.on(site.host(survivor)),
                QuorumRestorerBuilder::healthyLimit)
            .etcd(settings.etcd())
            .member(settings.memberName(survivor), settings.peerUrl(survivor))
            .method(settings.platform().restoreMethod(site));
    for (Master lost : settings.lost()) {
      String member = settings.memberName(lost);
      restorer.lost(member).memberAt(member, lost);
      site.lostHost(lost).ifPresent(host -> restorer.lostHost(member, host));
    }
    settings
        .remaining()
        .forEach(
            m ->
                restorer
                    .memberHost(settings.memberName(m), site.host(m))
                    .memberAt(settings.memberName(m), m));
    if (!layout().apiHosts().isEmpty()) {
      apiHosts().forEach(master -> restorer.apiHost(site.host(master)));
    }
    if (settings.lost().isEmpty()) {
      restorer.requireDamage();
    }
    layout().first().ifPresent(first -> restorer.onEmptyHost());
    settings.witnesses().forEach(witness -> restorer.witness(host -> witness.of(host, survivor)));
    if (settings.witnessRequired()) {
      restorer.requireWitness();
    }
    settings.backups().ifPresent(restorer::safetySnapshotsIn);
    layout()
        .description()
        .flatMap(cluster -> cluster.scope().objection())
        .ifPresent(restorer::refuse);
    settings.restoring().accept(restorer);
    return restorer;
  }

  private SiteLayout layout() {
    return settings.layout();
  }

  /** {@return the hosts whose API servers run during the restore; the first one is asked} */
  private List<Master> apiHosts() {
    return Stream.concat(
            Stream.of(settings.survivor()).filter(any -> layout().stacked()),
            layout().apiHosts().stream())
        .toList();
  }

  private MasterNames masterNames() {
    return MasterNames.of(
        Stream.concat(
            Stream.concat(mastersThere(), settings.remaining().stream())
                .map(master -> Map.entry(site.host(master).name(), master.name())),
            Stream.of(layout().staying(), layout().retired(), settings.lost())
                .flatMap(List::stream)
                .filter(old -> mastersThere().noneMatch(now -> MasterIdentity.isSameHost(now, old)))
                .map(master -> Map.entry(master.address(), master.name()))));
  }

  private Stream<Master> mastersThere() {
    return Stream.of(
            List.of(settings.survivor()),
            layout().rejoining(),
            layout().apiHosts(),
            settings.masters().there())
        .flatMap(List::stream);
  }

  private RecoveryStep<?> api(Instant restoredAt) {
    return EtcdDiagnoser.watching(
        controlPlane().controllersAfter(restoredAt).build(),
        apiHosts().stream().map(site::host).toList(),
        Link.Part.API_SERVER,
        Link.Part.CONTROLLER_MANAGER);
  }

  private ControlPlane.Builder controlPlane() {
    return settings
        .limits()
        .set(WaitLimit.NODES, ControlPlane.on(settings.kubernetes()), ControlPlane.Builder::limit);
  }

  private CsrApprover approver(List<Master> masters, Instant restoredAt) {
    List<String> vacant =
        Stream.concat(
                lostNames().stream(),
                masters.stream().filter(this::hasOnlyItsMachine).map(Master::name))
            .distinct()
            .toList();
    return approverBuilder(masters, vacant).createdAfter(restoredAt).build();
  }

  /** A new host's own Machine can be older than the run, and must not hold its request. */
  private boolean hasOnlyItsMachine(Master master) {
    return Machines.withAddresses(
                settings.kubernetes(), new Master(master.name(), master.address()))
            .addresses()
            .contains(master.name())
        && ControlPlane.findRegistration(settings.kubernetes(), master.name()).isEmpty();
  }

  CsrApprover.Builder approverBuilder(List<Master> masters) {
    return approverBuilder(masters, lostNames());
  }

  private CsrApprover.Builder approverBuilder(List<Master> masters, List<String> vacant) {
    boolean keysOnHosts = settings.keysOnHosts() || settings.platform().keysOnHosts();
    CsrApprover.Builder approver =
        new Approvers(settings.kubernetes(), settings.limits())
            .admitting(
                masters,
                vacant,
                master -> keysOnHosts ? Optional.of(site.host(master)) : Optional.empty());
    settings.requester().ifPresent(approver::requester);
    return approver;
  }

  /**
   * {@return the check of the endpoint}
   *
   * @param fresh the new masters; one of them may have the address of a lost one
   * @param joined those of them that the endpoint is tried from
   */
  private EndpointCheck endpoint(List<Master> fresh, List<Master> joined) {
    List<Master> lost =
        settings.lost().stream()
            .filter(old -> fresh.stream().noneMatch(now -> MasterIdentity.isSameHost(now, old)))
            .filter(old -> !MasterIdentity.isSameHost(old, settings.survivor()))
            .toList();
    // Nobody may have a login on masters that the Machine API has made.
    List<RemoteHost> hosts =
        Stream.concat(
                Stream.of(apiHosts().get(0)),
                joined.stream().filter(master -> layout().stacked() && site.isReached(master)))
            .map(site::host)
            .toList();
    return EndpointCheck.on(settings.kubernetes(), apiHosts().get(0), hosts, lost);
  }

  /**
   * The survivor's kubelet cannot report through a dead endpoint. The last step fails for that with
   * the right advice, after the backup; the resumed run then waits for the node.
   */
  private RecoveryStep<?> nodes(Recovered<RestoreResult> found) {
    return found.masters().isEmpty() && endpoint(List.of(), List.of()).isDead()
        ? new SkippedStep(RecoveryPart.NODES.title(), "the cluster's endpoint is a lost master")
        : nodes(found.masters(), at(found));
  }

  private RecoveryStep<?> nodes(List<Master> masters, Instant restoredAt) {
    List<Master> all =
        Stream.of(
                List.of(settings.survivor()),
                site.deadHosts().leaveOutOf(layout().rejoining()),
                masters)
            .flatMap(List::stream)
            .toList();
    // The SDK may have no login on the masters that an operator adds.
    List<Master> watched = settings.platform().rejoining().isPresent() ? all : all.subList(0, 1);
    return EtcdDiagnoser.watching(
        controlPlane()
            .nodes(all.stream().map(Master::name).toList())
            .heartbeatAfter(restoredAt)
            .build(),
        watched.stream().map(site::host).toList(),
        Link.Part.NODE);
  }

  /** The cleaning makes all checks, so it also does the work of that optional step. */
  private RecoveryStep<CleanReport> cleaner(ClusterCleaner.Builder leftovers, String optional) {
    return SettlingStep.of(
        leftovers.store(EtcdStore.of(settings.etcd())).build(),
        List.of(TaskSubject.OPTIONAL_STEP.of(optional)));
  }

  /**
   * Without this, the controllers wait until the locks of processes that have ended run out. These
   * are the first writes to the API, so webhooks that would reject them are suspended before.
   */
  private RecoveryStep<CleanReport> locks(Instant restoredAt) {
    return PatientStep.of(
        afterRestore(restoredAt, List.of())
            .only("blocking-webhooks", "dead-leaders", "leader-locks")
            .build());
  }

  private ClusterCleaner.Builder afterRestore(Instant restoredAt, List<Master> joined) {
    return leftovers(restoredAt, joined).survivor(apiHosts().get(0).name());
  }

  private ClusterCleaner.Builder leftovers(Instant restoredAt, List<Master> joined) {
    ClusterCleaner.Builder cleaner =
        ClusterCleaner.on(settings.kubernetes()).restoredAt(restoredAt);
    // A new master, or an empty host that became the survivor, may have a lost master's address.
    List<String> inUse =
        Stream.concat(Stream.of(settings.survivor()), joined.stream())
            .map(Master::address)
            .toList();
    lostNodesBesides(joined)
        .forEach(
            master ->
                cleaner.lost(
                    master.name(),
                    Stream.of(master.address())
                        .filter(address -> !inUse.contains(address))
                        .toArray(String[]::new)));
    return cleaner;
  }

  /** A reinstalled host with its old name and address can have taken its Node over. */
  private List<Master> lostNodesBesides(List<Master> joined) {
    return site.lostNodes().stream().filter(master -> !joined.contains(master)).toList();
  }

  private String cleaningIntent() {
    List<Master> gone = lostNodesBesides(settings.masters().there());
    return (gone.isEmpty()
            ? ""
            : "delete the nodes, pods and leases of %s, ".formatted(names(gone)))
        + "check the cluster, and restore suspended webhooks";
  }

  private static String names(List<Master> masters) {
    return masters.stream().map(Master::name).collect(Collectors.joining(", "));
  }

  private List<String> lostNames() {
    return site.lostNodes().stream().map(Master::name).toList();
  }

  private static Instant at(Recovered<RestoreResult> found) {
    return found.restored().verifiedAt();
  }

  private void requireUsableCloud() {
    Optional<InvalidSiteException> mistake =
        settings
            .dns()
            .flatMap(UnusablePort::findMistake)
            .or(() -> settings.balancer().flatMap(UnusablePort::findMistake));
    if (mistake.isPresent()) {
      throw new InvalidSiteException(
          FailureText.of(mistake.get())
              + ". New masters need AWS; a restore on a survivor without them does not.");
    }
  }
}
