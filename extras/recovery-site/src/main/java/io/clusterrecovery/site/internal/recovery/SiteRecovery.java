package io.clusterrecovery.site.internal.recovery;

import io.clusterrecovery.LostMastersRecovery;
import io.clusterrecovery.LostMastersRecoveryBuilder;
import io.clusterrecovery.Master;
import io.clusterrecovery.Recovered;
import io.clusterrecovery.RecoveryOrder;
import io.clusterrecovery.RecoveryPart;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.TargetPool;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.MemberStarter;
import io.clusterrecovery.etcd.RestoreResult;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import io.clusterrecovery.internal.shared.plan.OpenTasks;
import io.clusterrecovery.internal.shared.plan.SettlingStep;
import io.clusterrecovery.internal.shared.plan.Task;
import io.clusterrecovery.internal.shared.plan.TaskSubject;
import io.clusterrecovery.k8s.EndpointCheck;
import io.clusterrecovery.site.FirstMaster;
import io.clusterrecovery.site.internal.cluster.PlanCheck;
import io.clusterrecovery.site.internal.nodes.NodeObserver;
import io.clusterrecovery.site.internal.nodes.OldNodesWarning;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Puts the recovery of a site together from the operations of the SDK. {@code Stage}, in {@code
 * recovery-api}, has the order of the steps.
 */
public record SiteRecovery(Site site, SiteSettings settings) {

  private static final String ETCD_ALONE =
      "The SDK knows of no API server for this etcd, and recovers etcd alone. If Kubernetes uses it, give each host of an API server the role 'api' in a site file.";
  private static final String LOCKS = "free locks of dead leaders";
  private static final String WEBHOOKS = "suspend webhooks that block";
  private static final String ENDPOINT = "try the cluster's endpoint";
  private static final String FIRST_TARGET = "let the load balancer send to the first master";
  private static final String GROWTH = "grow etcd by the new hosts";

  /** {@return the recovery that begins with a restore} */
  public LostMastersRecoveryBuilder<RestoreResult> builder() {
    LostMastersRecoveryBuilder<RestoreResult> recovery =
        etcdParts(LostMastersRecovery.restoring(site.restorer()), true);
    layout().first().ifPresent(first -> addSetUp(recovery, first));
    if (!settings.masters().there().isEmpty()) {
      recovery.check(checks().newHostsData());
    }
    if (layout().hasKubernetes()) {
      workers().addTo(recovery);
      recovery
          .optionallyAfter(RecoveryPart.RESTORE, LOCKS, found -> cleaning().locks(at(found)))
          .describe(
              LOCKS,
              "delete the leases of stopped controllers, and suspend webhooks that are down and block writes")
          .describe(
              RecoveryPart.API.title(),
              "wait until it works on %s, with its controllers"
                      .formatted(settings.apiHosts().get(0).name())
                  + (settings.joinsByKubeadm() ? RestoredNodes.INTENT : ""))
          .api(found ->
              settings.joinsByKubeadm()
                  ? new RestoredNodes(site, settings, found.restored())
                      .addTo(new LostEndpoint(site, settings).addTo(waits().api(at(found))))
                  : waits().api(at(found)))
          .cleaning(found ->
              cleaning().cleaner(cleaning().afterRestore(at(found), found.masters()), LOCKS))
          .describe(RecoveryPart.CLEANING.title(), cleaning().cleaningIntent());
    } else {
      recovery.check(new PlanCheck("look for Kubernetes", "", plan -> plan.warn(ETCD_ALONE)));
    }
    if (!settings.masters().any()
        && settings.lost().size() > (layout().first().isPresent() ? 1 : 0)) {
      recovery.check(missingMasters(() -> checks().growthTask()));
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
        .setUp(new CheckedSetUp(first.setUp(), site.restorer()).asStep())
        .describe(
            RecoveryPart.RESTORE.title(),
            "prove again that the old members are off, restore the snapshot on %s, and start etcd and the API server"
                .formatted(master.name()));
    if (targets().startsWithOneTarget()) {
      TargetPool pool = settings.balancer().orElseThrow();
      recovery
          .after(
              RecoveryPart.DNS,
              FIRST_TARGET,
              found -> pool.serving(targets().findServing(found.masters()), List.of()))
          .describe(FIRST_TARGET, "register " + master.address());
    }
    first.addSteps(recovery);
  }

  /** {@return the recovery that begins with another step, while etcd has quorum} */
  public LostMastersRecoveryBuilder<RestoreResult> startingWith(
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
              found -> cleaning().leftovers(at(found), List.of()).only("blocking-webhooks").build())
          .describe(WEBHOOKS, "suspend dead admission webhooks that reject the writes of this run")
          .cleaning(found ->
              cleaning().cleaner(cleaning().leftovers(at(found), found.masters()), WEBHOOKS))
          .describe(RecoveryPart.CLEANING.title(), cleaning().cleaningIntent());
    }
    List<String> unknown =
        settings.masters().names().stream()
            .filter(name -> !site.lostNames().contains(name))
            .toList();
    if (layout().stacked() && !unknown.isEmpty()) {
      recovery.check(new OldNodesWarning(settings.kubernetes(), unknown, this::findNodesToDelete));
    }
    return withNewMasters(recovery, false, movesEndpoint);
  }

  /**
   * {@return the new masters that have a Node with their name and address} kubeadm refuses to join
   * while that is Ready.
   */
  public List<String> findOwnOldNodes() {
    List<Master> fresh = settings.masters().there();
    if (!settings.joinsByKubeadm() || fresh.isEmpty()) {
      return List.of();
    }
    Set<Master> nodes = NodeObserver.readMarks(settings::kubernetes, fresh).marks().keySet();
    return fresh.stream()
        .filter(master ->
            nodes.stream()
                .anyMatch(node ->
                    node.name().equals(master.name())
                        && MasterIdentity.of(master).hasAddress(node.address())))
        .map(Master::name)
        .toList();
  }

  /** A resumed run also finds the Nodes of the masters that it has let join, and keeps those. */
  private List<String> findNodesToDelete() {
    List<String> nodes = findOwnOldNodes();
    List<EtcdMember> members = nodes.isEmpty() ? List.of() : EtcdMember.listedBy(settings.etcd());
    return nodes.stream()
        .filter(name -> members.stream().noneMatch(one -> one.votes() && one.name().equals(name)))
        .toList();
  }

  /** Old masters join again directly behind the release, because they need no API for that. */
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
        .order(layout().stacked() ? settings.order() : RecoveryOrder.GROWTH_LAST);
    checks().addTo(recovery, restored);
    if (settings.givenOrder().isEmpty()) {
      recovery.startEarly().delayTargetsIf(targets()::findObjection);
    }
    recovery.standing(new ClusterStanding(site, settings, restored)::describe);
    if (!layout().rejoining().isEmpty()) {
      recovery
          .after(RecoveryPart.RESTORE, Rejoin.TITLE, found -> new Rejoin(site, settings, restored))
          .describe(Rejoin.TITLE, Rejoin.intent(layout().rejoining()));
    }
    boolean nodes = layout().stacked() && settings.masters().any();
    settings
        .masters()
        .addTo(recovery, nodes ? Optional.of(approvals()::approver) : Optional.empty());
    settings
        .dns()
        .map(targets()::withPeerNames)
        .ifPresent(dns -> recovery.dns(dns, settings.names().toArray(String[]::new)));
    if (settings.masters().any() || layout().first().isPresent()) {
      checks().requireUsableCloud();
      settings.balancer().map(this::withoutDeadHosts).ifPresent(recovery::balancer);
    } else {
      recovery.optionalDnsAndBalancer();
      settings
          .balancer()
          .ifPresent(
              pool -> recovery.balancer(new OptionalTargetPool(withoutDeadHosts(pool), settings)));
    }

    return recovery;
  }

  private TargetPool withoutDeadHosts(TargetPool pool) {
    return layout().rejoining().isEmpty() ? pool : new LivingTargetPool(pool, site.deadHosts());
  }

  private LostMastersRecoveryBuilder<RestoreResult> withNewMasters(
      LostMastersRecoveryBuilder<RestoreResult> recovery, boolean restored, boolean setsEndpoint) {
    new FreshBackup(site, settings).addTo(recovery, restored);
    if (layout().stacked()) {
      recovery.nodes(waits()::nodes);
      if (restored) {
        settings.platform().addRenewal(recovery, site.recoverySite());
      }
    }
    if (settings.masters().any()) {
      addGrowth(recovery);
    }
    if (layout().hasKubernetes() && !setsEndpoint) {
      EndpointCheck endpoint = waits().endpoint(settings.masters().there(), List.of());
      recovery.check(restored ? new LostEndpoint(site, settings).announceIn(endpoint) : endpoint);
    }
    // Last, so that the backup is kept in any case.
    return !layout().hasKubernetes()
        ? recovery
        : recovery
            .after(
                RecoveryPart.BACKUP,
                ENDPOINT,
                found ->
                    restored ? workers().verifyBefore(lastStep(found), found) : lastStep(found))
            .needs(ENDPOINT, RecoveryPart.DNS, RecoveryPart.BALANCER)
            .describe(ENDPOINT, "check that the masters reach the API there, and are whole");
  }

  private RecoveryStep<?> lastStep(Recovered<RestoreResult> found) {
    RecoveryStep<?> proof =
        new WholeMasterProof(site, settings, found.masters())
            .addTo(waits().endpoint(found.masters(), found.masters()));
    return new BalancerTask(site, settings, found.masters()).addTo(withSiteFileTask(proof, found));
  }

  /** The platform's growth may change only what has the name of a new master. */
  private void addGrowth(LostMastersRecoveryBuilder<RestoreResult> recovery) {

    boolean renamed =
        settings.masters().there().stream()
            .anyMatch(master -> layout().members().apply(master).isPresent());
    if (layout().stacked() && !renamed) {
      settings.platform().addGrowth(recovery, site.recoverySite());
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
  public Optional<MemberStarter> newStarter() {
    return layout().stacked()
        ? settings.platform().joining(site.recoverySite())
        : settings.platform().rejoining();
  }

  static String names(List<Master> masters) {
    return masters.stream().map(Master::name).collect(Collectors.joining(", "));
  }

  static Instant at(Recovered<RestoreResult> found) {
    return found.restored().verifiedAt();
  }

  public SiteEtcd etcd() {
    return new SiteEtcd(site, settings);
  }

  public SiteApprovals approvals() {
    return new SiteApprovals(site, settings);
  }

  private SiteChecks checks() {
    return new SiteChecks(site, settings);
  }

  private SiteWorkers workers() {
    return new SiteWorkers(site, settings);
  }

  public SiteWaits waits() {
    return new SiteWaits(site, settings);
  }

  public SiteCleaning cleaning() {
    return new SiteCleaning(site, settings);
  }

  private NewTargetPolicy targets() {
    return new NewTargetPolicy(site, settings);
  }

  private SiteLayout layout() {
    return settings.layout();
  }

  /** {@return a check that leaves the task to add masters} */
  public static PlanCheck missingMasters(Supplier<String> task) {
    return new PlanCheck(
        "look for new masters",
        "",
        plan -> OpenTasks.plan(plan, Task.about(TaskSubject.MISSING_MASTERS.name(), task.get())));
  }
}
