package io.clusterrecovery.site.internal.recovery;

import io.clusterrecovery.Code;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.LostMastersRecoveryBuilder;
import io.clusterrecovery.Master;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Preflight;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.HistoryCheck;
import io.clusterrecovery.etcd.MemberStarter;
import io.clusterrecovery.etcd.RestoreResult;
import io.clusterrecovery.internal.shared.failure.Refusals;
import io.clusterrecovery.internal.shared.host.HostNames;
import io.clusterrecovery.internal.shared.host.JoinNetwork;
import io.clusterrecovery.internal.shared.host.JoinPorts;
import io.clusterrecovery.internal.shared.host.Reading;
import io.clusterrecovery.internal.shared.master.LocalBalancers;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import io.clusterrecovery.internal.shared.plan.ForwardingStep;
import io.clusterrecovery.internal.shared.plan.MasterNames;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import io.clusterrecovery.internal.shared.threads.TimeOuts;
import io.clusterrecovery.k8s.ApiTunnel;
import io.clusterrecovery.site.InvalidSiteException;
import io.clusterrecovery.site.internal.cluster.PlanCheck;
import io.clusterrecovery.site.internal.cluster.UnusableCloudSetting;
import io.clusterrecovery.site.internal.discovery.ClusterApiOwnership;
import io.clusterrecovery.site.internal.nodes.KubeletLogin;
import io.clusterrecovery.site.internal.nodes.MasterBalancers;
import io.clusterrecovery.site.internal.sitefile.SiteSyntax;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The checks of a site's hosts before the first change, and the tasks that they foresee. */
record SiteChecks(Site site, SiteSettings settings) {
  void addTo(LostMastersRecoveryBuilder<RestoreResult> recovery, boolean restored) {
    recovery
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
                        plan -> checkAndDescribe(all, restored, plan))));
  }

  /** A resumed run may go on to its release despite a refusal, and its locks need the scope. */
  private void checkAndDescribe(List<Master> rejoining, boolean restored, Plan.Builder plan) {
    try {
      checkJoining(rejoining, restored, plan);
    } catch (RecoveryException e) {
      TimeOuts.reportIfOne(e);
      Refusals.reasons(e).forEach(plan::refuse);
    }
    layout().description().ifPresent(cluster -> cluster.tellScope(plan));
    masterNames().addTo(plan);
    if (layout().stacked()) {
      layout().retired().forEach(master -> plan.remains(retirementTask(master)));
      warnOfLastBalancer(plan);
    }
  }

  private void warnOfLastBalancer(Plan.Builder plan) {
    if (layout().retired().isEmpty() || !settings.joinsByKubeadm()) {
      return;
    }
    MasterBalancers seen =
        MasterBalancers.read(
            Stream.of(List.of(settings.survivor()), layout().staying(), layout().retired())
                .flatMap(List::stream)
                .toList(),
            site::host);
    layout().retired().stream()
        .filter(master -> seen.dependsOn(master.name()))
        .flatMap(any -> seen.findGap(settings.survivor().name()).stream())
        .forEach(gap ->
            plan.warn(
                "The cluster's endpoint ends with the host %s. %s Before you take that host out of service, set another master up: %s"
                    .formatted(gap.peer(), gap.found(), gap.cure())));
  }

  private <R> RecoveryStep<R> ofLiving(
      List<Master> masters, Function<List<Master>, RecoveryStep<R>> check) {
    return new ForwardingStep<>(
        check.apply(masters),
        run -> check.apply(site.deadHosts().toCheck(masters, run)).prepare(run));
  }

  /** Without a restore, the first plan forecasts the growth, and so judges the new hosts' data. */
  private void checkJoining(List<Master> rejoining, boolean restored, Plan.Builder plan) {
    for (Master master : rejoining) {
      settings
          .platform()
          .rejoining()
          .ifPresent(starter ->
              starter.check(settings.memberName(master), site.host(master)).forEach(plan::refuse));
    }
    for (Master master : settings.masters().there()) {
      String member = settings.memberName(master);
      site
          .parts()
          .newStarter()
          .map(starter ->
              restored && !mayBeFenced(master)
                  ? starter.checkNew(member, site.host(master))
                  : starter.check(member, site.host(master)))
          .orElse(List.of())
          .stream()
          .filter(refusal -> restored || !isForTakeover(refusal))
          .forEach(plan::refuse);
    }
    checkKubelets(restored, plan);
    checkNetworks(plan);
    tellBalancers(plan);
    if (settings.masters().any() && layout().stacked() && layout().first().isEmpty()) {
      settings.platform().checkAdmission(site.recoverySite()).forEach(plan::refuse);
      settings.platform().describeNewMasters(site.recoverySite(), plan);
    }
    if (settings.masters().any() && isOfClusterApi()) {
      plan.warn(ClusterApiOwnership.joinWarning(settings.masters().names()));
    }
    if (settings.platform().rejoining().isPresent()
        && !settings.platform().rejoinsAfterRestore()
        && !settings.remaining().isEmpty()) {
      plan.remains(
          "Let the fenced masters join again, such as with 'recover add': %s."
              .formatted(SiteRecovery.names(settings.remaining())));
    }
    probeTunnels(rejoining, plan);
    if (restored) {
      checkPorts(rejoining, plan);
      Concurrently.map(rejoining, this::findMovedName)
          .forEach(moved -> moved.ifPresent(plan::warn));
    }
  }

  /** Quorum does not need this master, so a name that will stop its join is only a warning. */
  private Optional<String> findMovedName(Master rejoining) {
    return MasterIdentity.dnsNameOf(settings.peerUrl(rejoining))
        .filter(name -> leadsElsewhere(name, site.host(rejoining)))
        .map(name ->
            "The name %s does not lead to %s, which cannot join again without it. Correct that record, or the run stops once quorum is back."
                .formatted(name, rejoining.name()));
  }

  /** The restore itself says which hosts do not answer. */
  private static boolean leadsElsewhere(String name, RemoteHost host) {
    Reading<HostNames> read = Reading.of(() -> HostNames.resolving(host, Set.of(name)));
    return !(read instanceof Reading.Failed<HostNames> failed
            && failed.why().code() == Code.HOST_UNREACHABLE)
        && read.orNote("where %s leads".formatted(name))
            .filter(own -> !own.leadsHere(name))
            .isPresent();
  }

  /**
   * In a change of masters, {@code JoinPreparation} decides whether a host that kubeadm has set up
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

  private void checkNetworks(Plan.Builder plan) {
    if (settings.joinsByKubeadm() && layout().stacked()) {
      String member = MasterIdentity.hostOf(settings.peerUrl(settings.survivor()));
      Concurrently.map(
              settings.masters().there(),
              master -> JoinNetwork.check(master, site.host(master), member))
          .forEach(refusal -> refusal.ifPresent(plan::refuse));
    }
  }

  /** kubeadm's join tells this itself, with the rest of a new master's set-up. */
  private void tellBalancers(Plan.Builder plan) {
    List<Master> fresh = settings.masters().there();
    if (layout().stacked()
        && settings.platform().rejoining().isPresent()
        && !settings.joinsByKubeadm()
        && !fresh.isEmpty()) {
      Master survivor = settings.survivor();
      LocalBalancers own = LocalBalancers.read(site.host(survivor)).orElse(LocalBalancers.NONE);
      fresh.forEach(master ->
          own.findGap(survivor.name(), master.name(), site.host(master))
              .ifPresent(gap -> gap.addTo(plan)));
    }
  }

  /**
   * No etcd need run before a restore, so only a firewall shows. Without a restore, the first plan
   * forecasts the growth, which tries the same ports.
   */
  private void checkPorts(List<Master> rejoining, Plan.Builder plan) {
    List<Master> fresh = settings.masters().there();
    if (fresh.isEmpty() || settings.platform().rejoining().isEmpty()) {
      return;
    }
    List<JoinPorts.Member> members =
        Stream.of(List.of(settings.survivor()), rejoining, fresh)
            .flatMap(List::stream)
            .distinct()
            .map(this::withPorts)
            .toList();
    JoinPorts.findDropped(fresh.stream().map(this::withPorts).toList(), members)
        .ifPresent(plan::refuse);
  }

  /** The name in a peer URL may still lead to a lost master, so the ports are tried by address. */
  private JoinPorts.Member withPorts(Master master) {
    return JoinPorts.Member.at(
        site.host(master), master.address(), settings.peerUrl(master), settings.joinsByKubeadm());
  }

  /** The restore fences the host of an old master, and the growth then moves damaged data aside. */
  private boolean mayBeFenced(Master fresh) {
    return Stream.concat(settings.lost().stream(), settings.remaining().stream())
        .anyMatch(old -> MasterIdentity.isSameHost(old, fresh));
  }

  /** The steps that need these tunnels are planned only after the first changes. */
  private void probeTunnels(List<Master> rejoining, Plan.Builder plan) {
    probeGrowth(rejoining, settings.platform()::rejoining, plan);
    probeGrowth(settings.masters().there(), site.parts()::newStarter, plan);
    if (layout().hasKubernetes()) {
      ApiTunnel.probe(settings.kubernetes()).ifPresent(plan::refuse);
    }
  }

  private void probeGrowth(
      List<Master> masters, Supplier<Optional<MemberStarter>> starter, Plan.Builder plan) {
    if (!masters.isEmpty()) {
      starter
          .get()
          .ifPresent(how ->
              site.expander(masters).starter(how).build().probeTunnels().forEach(plan::refuse));
    }
  }

  /** The node of a successor with the same name must stay. */
  private String retirementTask(Master old) {
    return settings.masters().names().contains(old.name())
        ? "Take the old host of %s at %s out of service.".formatted(old.name(), old.address())
        : "Drain and delete the node %s, and take its host out of service.".formatted(old.name());
  }

  String growthTask() {
    String lost =
        SiteRecovery.names(settings.lost().stream().filter(old -> !isFirstMaster(old)).toList());
    return isOfClusterApi()
        ? ClusterApiOwnership.growthTask(lost)
        : "Add new masters in place of %s, such as with 'recover add'.".formatted(lost);
  }

  private boolean isOfClusterApi() {
    return layout().stacked()
        && layout().first().isEmpty()
        && ClusterApiOwnership.owns(
            site.host(settings.survivor()), settings.platform().restoreMethod(site.recoverySite()));
  }

  private boolean isFirstMaster(Master lost) {
    return layout().first().isPresent() && MasterIdentity.isSameHost(lost, settings.survivor());
  }

  /** A host that is given as new may have data, which the growth would move aside. */
  HistoryCheck newHostsData() {
    HistoryCheck.Builder check =
        HistoryCheck.by(settings.platform().restoreMethod(site.recoverySite()))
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

  void requireUsableCloud() {
    Optional<InvalidSiteException> mistake =
        settings
            .dns()
            .flatMap(UnusableCloudSetting::findMistake)
            .or(() -> settings.balancer().flatMap(UnusableCloudSetting::findMistake));
    if (mistake.isPresent()) {
      throw SiteSyntax.get()
          .invalid(
              FailureText.of(mistake.get())
                  + ". New masters need AWS; a restore on a survivor without them does not.");
    }
  }

  private SiteLayout layout() {
    return settings.layout();
  }
}
