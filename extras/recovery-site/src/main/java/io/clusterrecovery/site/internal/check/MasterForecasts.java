package io.clusterrecovery.site.internal.check;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Code;
import io.clusterrecovery.EventListener;
import io.clusterrecovery.Master;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.MemberExpander;
import io.clusterrecovery.etcd.MemberRetirer;
import io.clusterrecovery.etcd.MemberStarter;
import io.clusterrecovery.etcd.RestoreForecast;
import io.clusterrecovery.internal.shared.host.FailedObservation;
import io.clusterrecovery.internal.shared.host.HostPrograms;
import io.clusterrecovery.internal.shared.text.ShortList;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import io.clusterrecovery.k8s.EndpointCheck;
import io.clusterrecovery.k8s.internal.shared.AccessReview;
import io.clusterrecovery.site.ClusterHost;
import io.clusterrecovery.site.InvalidSiteException;
import io.clusterrecovery.site.MasterChange;
import io.clusterrecovery.site.RecoveryReadiness.Answer;
import io.clusterrecovery.site.RecoveryReadiness.Disaster;
import io.clusterrecovery.site.internal.cluster.Cluster;
import io.clusterrecovery.site.internal.recovery.Site;
import io.clusterrecovery.site.internal.recovery.SiteSettings;
import io.clusterrecovery.site.internal.scope.PresentMasters;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** Asks the planners about each master, as the survivor and as the one that is replaced. */
public record MasterForecasts(
    Cluster cluster, List<ClusterHost> answering, CheckFindings findings, RunContext run) {
  /**
   * Looks at all masters at the same time.
   *
   * @param restoreOn describes the restore with that survivor
   */
  public void check(Function<ClusterHost, Site> restoreOn) {
    List<ClusterHost> masters =
        cluster.etcdHosts().stream()
            .filter(answering::contains)
            .filter(host -> !tellArbiter(host))
            .toList();
    Map<ClusterHost, Site> sites = new ConcurrentHashMap<>();
    List<ClusterHost> usable =
        Concurrently.map(
                masters,
                host ->
                    findings.attempt(
                        Scenario.needing(host, cluster),
                        () -> {
                          connect(host, restoreOn, site -> sites.put(host, site));
                          return host;
                        }))
            .stream()
            .flatMap(Optional::stream)
            .toList();
    masters.stream().filter(host -> !sites.containsKey(host)).forEach(this::tellUnplanned);
    boolean replaces = tellMissingRemedies();
    List<Runnable> looks = new ArrayList<>();
    // A restore can be planned also where etcd does not answer.
    sites.forEach((host, site) -> looks.add(() -> checkRestore(host, site)));
    for (ClusterHost host : usable) {
      Site site = requireNonNull(sites.get(host));
      List<ClusterHost> replaced = Scenario.replacedThrough(host, usable);

      looks.add(() -> checkKubernetes(host, site, replaced));
      if (replaces) {
        replaced.stream()
            .forEach(lost ->
                looks.add(() ->
                    findings.ask(
                        Scenario.of(List.of(lost), Disaster.MASTER_LOST),
                        () -> planReplacement(lost, site))));
      }
    }
    if (usable.size() == 1 && !findings.hasObstacle(Scenario.of(usable, Disaster.MASTER_LOST))) {
      findings.add(
          Answer.NOT_PROVEN,
          new Refusal(
              Code.ETCD_UNREACHABLE,
              "The SDK can use no master besides %s.".formatted(usable.get(0).name()),
              "Correct the faults of the other masters."),
          Scenario.of(usable, Disaster.MASTER_LOST));
    }
    Concurrently.map(
        looks,
        look -> {
          look.run();
          return true;
        });
    tellUnprovable();
  }

  /** {@return whether the host is an arbiter} */
  private boolean tellArbiter(ClusterHost host) {
    boolean arbiter =
        findings
            .attempt(Scenario.needing(host, cluster), () -> cluster.isArbiter(host))
            .orElse(false);
    if (arbiter) {
      findings.add(
          Answer.NO_REMEDY,
          new Refusal(
              Code.PLATFORM_UNSUPPORTED,
              "%s is an arbiter, and runs no API server.".formatted(host.name()),
              "A restore needs a master."),
          Scenario.surviving(List.of(host)));
      findings.add(
          Answer.NOT_PROVEN,
          new Refusal(
              Code.PLATFORM_UNSUPPORTED,
              "The replacement of the arbiter %s.".formatted(host.name()),
              "Keep OpenShift's own procedure at hand."),
          Scenario.of(List.of(host), Disaster.MASTER_LOST));
    }
    return arbiter;
  }

  /** The planners need a master's programs and etcd's client certificate. */
  private void tellUnplanned(ClusterHost host) {
    findings.add(
        Answer.NOT_PROVEN,
        new Refusal(
            Code.VERIFICATION_FAILED,
            "That %s has no further obstacle: no plan could be made there.".formatted(host.name()),
            "Check again when that is mended."),
        Scenario.surviving(List.of(host)));
  }

  private void tellUnprovable() {
    findings.add(
        Answer.NOT_PROVEN,
        new Refusal(
            Code.DOWNLOAD_UNREACHABLE,
            "Image pulls, if the masters run pods.",
            "Try one on a spare host."),
        Set.of());
    findings.add(
        Answer.NOT_PROVEN,
        new Refusal(
            Code.LOSS_UNCONFIRMED,
            "Witnesses, if you use any.",
            "Ask them about a host that is off."),
        Set.of());
    if (cluster.hasPeerNames()
        && !cluster.connections().isDiscovered()
        && !cluster.connections().hasDns()) {
      findings.add(
          Answer.NOT_PROVEN,
          new Refusal(
              Code.NAME_RESOLUTION,
              "That the members' names can get new addresses.",
              "Give their 'zone' in the section 'aws', or try a change in your DNS."),
          Set.of());
    }
    findings.add(
        Answer.NOT_PROVEN,
        new Refusal(
            Code.PEER_CONNECTION_FAILED,
            "Hosts that do not exist yet.",
            "Set a spare one up, and run 'recover add SITE --new NAME=ADDRESS --plan'."),
        Set.of());
  }

  /** Hands over the site with this survivor, and then asks its etcd. */
  private void connect(
      ClusterHost host, Function<ClusterHost, Site> restoreOn, Consumer<Site> described) {
    RemoteHost remote = cluster.connect(host.name());
    HostPrograms.refusal(remote)
        .ifPresent(why -> {
          throw new RefusedException(why, null);
        });
    try {
      Site site = restoreOn.apply(host);
      described.accept(site);
      compareMembers(site);
    } catch (RecoveryException | InvalidSiteException e) {
      // A file of etcd that is gone also breaks the SDK's connection, whose advice would mislead.
      List<Refusal> cause = findRestartObstacles(host);
      throw cause.isEmpty() ? e : new RefusedException(cause);
    }
  }

  private List<Refusal> findRestartObstacles(ClusterHost host) {
    return RestoreForecast.findRestartObstacles(cluster.connect(host.name()), cluster.method());
  }

  /** Compares the described masters with the members that the site's survivor lists. */
  private void compareMembers(Site site) {
    List<EtcdMember> members = EtcdMember.listedBy(site.etcd());
    // A learner that has never started has no name.
    List<String> described =
        cluster.etcdHosts().stream()
            .filter(each ->
                members.stream()
                    .noneMatch(
                        one -> !one.votes() && !one.started() && PresentMasters.isAt(one, each)))
            .map(each -> site.settings().memberName(each.master()))
            .toList();
    List<String> listed =
        members.stream()
            .filter(one -> one.votes() || described.contains(one.name()))
            .map(one -> one.started() ? one.name() : one.id())
            .sorted()
            .toList();
    if (!Set.copyOf(listed).equals(Set.copyOf(described))) {
      findings.refuse(
          new Refusal(
              Code.MEMBER_UNKNOWN,
              "etcd has the members %s, but the site describes %s."
                  .formatted(String.join(", ", listed), String.join(", ", described)),
              "Correct 'masters' in the site file. 'recover init HOST' shows today's masters."),
          Scenario.about(cluster.etcdHosts()));
    }
  }

  /** {@return whether a single master can be replaced} */
  private boolean tellMissingRemedies() {
    List<ClusterHost> all = cluster.etcdHosts();
    String platform = cluster.platform().name();
    if (!cluster.platform().method().restoresOwnData()) {
      tellMissing(
          Disaster.QUORUM_LOST_OWN_DATA,
          "The platform %s restores no own data.".formatted(platform),
          "Keep backups.");
    }
    if (all.size() < 3) {
      tellMissing(Disaster.MASTER_LOST, "Each master is needed for quorum.", "Run at least three.");
      return false;
    }
    boolean replaces =
        cluster.traits().memberOperator().isPresent()
            || findings
                .attempt(
                    Scenario.about(all),
                    () ->
                        cluster
                            .platform()
                            .onSite(cluster.document().platformSettings(), all.get(0).master())
                            .rejoining()
                            .isPresent())
                .orElse(true);
    if (!replaces) {
      tellMissing(
          Disaster.MASTER_LOST,
          "The SDK replaces no single master of %s.".formatted(platform),
          "Follow the platform's own procedure.");
    }
    return replaces;
  }

  private void tellMissing(Disaster disaster, String found, String next) {
    findings.add(
        Answer.NO_REMEDY,
        new Refusal(Code.PLATFORM_UNSUPPORTED, found, next),
        Scenario.of(cluster.etcdHosts(), disaster));
  }

  private void checkRestore(ClusterHost host, Site site) {
    List<ClusterHost> survivor = List.of(host);
    Optional<RestoreForecast> made =
        findings.attempt(
            Scenario.surviving(survivor),
            () -> site.restorer().forecast(),
            (forecast, own) -> {
              own.ask(Scenario.of(survivor, Disaster.QUORUM_LOST_OWN_DATA), forecast::fromOwnData);
              own.ask(Scenario.of(survivor, Disaster.QUORUM_LOST_BACKUP), forecast::fromSnapshot);
              own.ask(Scenario.of(survivor, Disaster.MASTER_LOST), forecast::ofAnyStart);
              forecast
                  .unproven()
                  .forEach(doubt -> own.add(Answer.NOT_PROVEN, doubt, Scenario.about(survivor)));
            });
    if (made.isEmpty()) {
      findings.ask(Scenario.surviving(survivor), () -> findRestartObstacles(host));
      tellUnplanned(host);
    }
  }

  /** The lost master's own host stands in for its successor. */
  private List<Refusal> planReplacement(ClusterHost lost, Site site) {
    SiteSettings settings = site.settings();
    Optional<MemberStarter> starter = settings.platform().rejoining();
    if (starter.isEmpty()) {
      return MasterChange.of(cluster.description())
          .replace(lost.name())
          .build()
          .runbook()
          .listener(EventListener.NONE)
          .build()
          .plan()
          .refusals();
    }
    Master master = lost.master();
    RemoteHost host = site.host(master);
    MemberRetirer removal =
        site.parts()
            .etcd()
            .retirer()
            .remove(settings.memberName(master), settings.peerUrl(master), host)
            .build();
    Plan.Builder fence = Plan.of("fence", host.name());
    var _ = settings.platform().restoreMethod(site.recoverySite()).prepareFence(host, run, fence);
    MemberExpander growth = site.expander(List.of(master)).starter(starter.get()).build();
    return Stream.of(
            fence.build().refusals(),
            growth.planAfter(removal, run).refusals(),
            growth.probeTunnels())
        .flatMap(List::stream)
        .toList();
  }

  /** Looks at what the steps after the restore need of the master that they work through. */
  private void checkKubernetes(ClusterHost host, Site site, List<ClusterHost> replaced) {
    SiteSettings settings = site.settings();
    if (!settings.layout().hasKubernetes()) {
      return;
    }
    Set<Scenario> through = new HashSet<>(Scenario.surviving(List.of(host)));
    through.addAll(Scenario.of(replaced, Disaster.MASTER_LOST));
    Master api = settings.layout().stacked() ? host.master() : settings.layout().apiHosts().get(0);
    findings.ask(through, () -> reviewLogin(api, site, through));
    if (settings.layout().stacked()) {
      findings.ask(through, () -> settings.platform().checkAdmission(site.recoverySite()));
      findings
          .attempt(
              through,
              () ->
                  EndpointCheck.on(
                          site.kubernetes(), api, List.of(site.host(api)), site.remaining())
                      .findDependencies())
          .ifPresent(
              found -> found.forEach((endpoint, behind) -> refuseEndpoint(host, endpoint, behind)));
    }
  }

  private List<Refusal> reviewLogin(Master master, Site site, Set<Scenario> through) {
    AccessReview review = AccessReview.of(site.kubernetes());
    Optional<String> standIn = cluster.connections().login(master).warning();
    standIn.ifPresent(findings::warn);
    if (review.usesToken() && standIn.isEmpty()) {
      findings.add(
          Answer.NOT_PROVEN,
          new Refusal(
              Code.API_ACCESS_DENIED,
              "The login to Kubernetes is a token or a plugin, which may need the cluster itself.",
              "Use a kubeconfig with a client certificate."),
          through);
    }
    List<Refusal> denied;
    try {
      denied = review.findMissing(cluster.platform().name()).stream().toList();
    } catch (RefusedException e) {
      denied = e.refusals();
    }
    // Each master can have a kubeconfig of its own.
    return denied.stream()
        .map(why ->
            new Refusal(
                why.code(), FailedObservation.about(master.name(), why.found()), why.next()))
        .toList();
  }

  private void refuseEndpoint(ClusterHost survivor, String endpoint, List<Master> behind) {
    Set<Scenario> scenarios = new HashSet<>(Scenario.surviving(List.of(survivor)));
    // kubeadm joins that master again through another one.
    if (behind.size() == 1 && !cluster.traits().joinsByKubeadm()) {
      scenarios.add(new Scenario(Disaster.MASTER_LOST, behind.get(0).name()));
    }
    findings.refuse(
        new Refusal(
            Code.ENDPOINT_UNREACHABLE,
            "A kubeconfig on %s has the endpoint %s, which leads only to %s."
                .formatted(
                    survivor.name(),
                    endpoint,
                    ShortList.all(behind.stream().map(Master::name).toList())),
            "Use a load balancer, a virtual address or a name that leads to all masters."),
        scenarios);
  }
}
