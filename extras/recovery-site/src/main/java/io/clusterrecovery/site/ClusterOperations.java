package io.clusterrecovery.site;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Code;
import io.clusterrecovery.Link;
import io.clusterrecovery.Master;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RunHistory;
import io.clusterrecovery.RunId;
import io.clusterrecovery.aws.DnsUpdaterBuilder;
import io.clusterrecovery.aws.LoadBalancerUpdaterBuilder;
import io.clusterrecovery.etcd.HistoryCheck;
import io.clusterrecovery.etcd.MemberExpander;
import io.clusterrecovery.etcd.QuorumRestorer;
import io.clusterrecovery.etcd.QuorumRestorerBuilder;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.k8s.CsrApprover;
import io.clusterrecovery.k8s.Machines;
import io.clusterrecovery.k8s.internal.shared.ApiProofs;
import io.clusterrecovery.site.internal.cluster.Cluster;
import io.clusterrecovery.site.internal.cluster.SimulatedClients;
import io.clusterrecovery.site.internal.cluster.SiteCloud;
import io.clusterrecovery.site.internal.nodes.Approvers;
import io.clusterrecovery.site.internal.platform.KubeadmGrowth;
import io.clusterrecovery.site.internal.recovery.Site;
import io.clusterrecovery.site.internal.recovery.SiteAssembly;
import io.clusterrecovery.site.internal.recovery.SiteSettings;
import io.clusterrecovery.site.internal.remedy.Abandonment;
import io.clusterrecovery.site.internal.remedy.MasterLogins;
import io.clusterrecovery.site.internal.remedy.RunTraces;
import io.clusterrecovery.site.internal.scope.ScopedCluster;
import io.clusterrecovery.site.internal.sitefile.Masters;
import io.kubernetes.client.openapi.ApiClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * For a person at a prompt: the diagnosis and the five operations of a described cluster, each with
 * its connections made, to run one by one. A program that wants them all uses {@link
 * ClusterRestore}.
 *
 * <pre>{@code
 * ClusterOperations cluster = ClusterOperations.of(description).lost("master-1", "master-2");
 * cluster.diagnose();
 * cluster.restorer().fromOwnData().build().restore();
 * }</pre>
 *
 * <p>Immutable and thread-safe. Each call gives a new builder, which takes further settings.
 */
public final class ClusterOperations {
  private static final Duration READY_LIMIT = Duration.ofSeconds(10);

  private final Cluster cluster;
  private final Optional<String> survivor;
  private final List<String> lost;
  private final List<Master> fresh;

  private ClusterOperations(
      Cluster cluster, Optional<String> survivor, List<String> lost, List<Master> fresh) {
    this.cluster = cluster;
    this.survivor = survivor;
    this.lost = lost;
    this.fresh = fresh;
  }

  /** {@return the operations of that cluster} The description stays the caller's to close. */
  public static ClusterOperations of(ClusterDescription cluster) {
    return new ClusterOperations(
        requireNonNull(cluster, "cluster").unwrap(), Optional.empty(), List.of(), List.of());
  }

  /**
   * {@return these operations, with further masters that are gone for good} You vouch that they are
   * off.
   *
   * @throws IllegalArgumentException if the cluster has no such host
   */
  public ClusterOperations lost(String... names) {
    List<String> known =
        Stream.concat(
                lost.stream(),
                Stream.of(names)
                    .map(each -> ScopedCluster.findHost(cluster, each))
                    .map(ClusterHost::name))
            .distinct()
            .toList();
    return new ClusterOperations(cluster, survivor, known, fresh);
  }

  /**
   * {@return these operations, with the master to restore on} etcd and the API are reached through
   * that master. Needed if several masters are left.
   *
   * @throws IllegalArgumentException if the cluster has no such host
   */
  public ClusterOperations survivor(String name) {
    return new ClusterOperations(
        cluster, Optional.of(ScopedCluster.findHost(cluster, name).name()), lost, fresh);
  }

  /**
   * {@return these operations, with the new masters} They take the places of the lost ones, in
   * order, as far as no present master has taken those. A second call replaces the masters of the
   * first.
   */
  public ClusterOperations masters(Master... masters) {
    return new ClusterOperations(cluster, survivor, lost, List.of(masters));
  }

  /** {@return the description} */
  public ClusterDescription description() {
    return cluster.description();
  }

  /** {@return what is wrong, as {@link ClusterDiagnoser} finds it} Changes nothing. */
  public Diagnosis diagnose() {
    return ClusterDiagnoser.on(description()).lost(lost.toArray(String[]::new)).build().diagnose();
  }

  /**
   * {@return whether a recovery would work, as {@link ClusterChecker} finds it} Changes nothing.
   */
  public RecoveryReadiness check() {
    return ClusterChecker.on(description()).build().check();
  }

  /** {@return a builder that compares the data on all masters that are not lost} */
  public HistoryCheck.Builder historyCheck() {
    if (!cluster.hasPresentMasters()) {
      return scoped().historyCheck();
    }
    HistoryCheck.Builder check = cluster.historyCheck();
    cluster.etcdHosts().stream()
        .filter(host -> !lost.contains(host.name()))
        .forEach(host ->
            check.staying(
                host.member(), cluster.connect(host.name()), () -> cluster.etcd(host.name())));
    return check;
  }

  /**
   * {@return the wait for the masters that OpenShift's Machine API makes by itself after a restore}
   * Give them to {@link MasterChange#add(Master)}. Connects to the masters; those that answer count
   * as working.
   */
  public RecoveryStep<List<Master>> newMasters() {
    if (!cluster.hasPresentMasters()) {
      return scoped().newMasters();
    }
    MasterLogins logins = MasterLogins.attempt(cluster, List.of());
    logins.requireAnyOf(cluster.etcdHosts());
    List<Master> working = Masters.of(logins.answering());
    return Machines.besides(
        cluster.connections().kubernetes(working.get(0)),
        working,
        cluster
            .connections()
            .limits()
            .given()
            .getOrDefault(WaitLimit.MACHINES, Duration.ofMinutes(20)));
  }

  /**
   * {@return the step that gives an interrupted run up} It needs no journal, frees the run's locks,
   * and moves no data of etcd. If the run's restore has not replaced the data yet, the step starts
   * what that restore has stopped, and gives true. If no host has a copy of the journal, name the
   * run's new masters with {@link #masters}, because they may have locks too.
   */
  public RecoveryStep<Boolean> abandoning(RunId run) {
    return ending(run, Abandonment.Ending.ABANDON);
  }

  /**
   * {@return the step that rolls back the restore of a run, also one of another machine} It refuses
   * as {@link QuorumRestorer#rollback()} does, and frees the run's locks.
   */
  public RecoveryStep<Boolean> rollingBack(RunId run) {
    return ending(run, Abandonment.Ending.ROLL_BACK);
  }

  /**
   * {@return the step of {@link #abandoning}, which also releases the controllers that the run
   * holds}
   */
  public RecoveryStep<Boolean> releasingControllers(RunId run) {
    return ending(run, Abandonment.Ending.RELEASE);
  }

  /**
   * {@return a run's history, if a master that answers has a copy of its journal} Changes nothing.
   */
  public Optional<RunHistory> findHistory(RunId run) {
    return RunTraces.find(scoped().cluster, requireNonNull(run, "run"), List.of()).history();
  }

  RecoveryStep<Boolean> ending(RunId run, Abandonment.Ending ending) {
    requireNonNull(run, "run");
    Cluster present = scoped().cluster;
    return present.masterNames().addTo(new Abandonment(present, run, fresh, ending));
  }

  /** {@return these operations, on the hosts in scope} */
  private ClusterOperations scoped() {
    List<String> named = Stream.concat(lost.stream(), survivor.stream()).toList();
    return new ClusterOperations(ScopedCluster.of(cluster, named, fresh), survivor, lost, fresh);
  }

  /**
   * {@return a builder of the restore on the survivor} Add its source, such as {@code
   * fromOwnData()}.
   */
  public QuorumRestorerBuilder restorer() {
    return recovery().site().parts().etcd().restorerBuilder();
  }

  /**
   * {@return a builder that approves the requests of the new masters} Add {@code createdAfter(…)}.
   *
   * @throws IllegalStateException if the cluster has no Kubernetes
   */
  public CsrApprover.Builder approver() {
    if (builtIn("kubernetes").isPresent()) {
      return new Approvers(kubernetes(), cluster.connections().limits())
          .admitting(fresh, lost, master -> Optional.empty());
    }
    CsrApprover.Builder approver = siteApprover();
    return cluster.traits().joinsByKubeadm()
        ? approver.warn(KubeadmGrowth.APPROVAL_COMES_LATER)
        : approver;
  }

  private CsrApprover.Builder siteApprover() {
    return findApiSite().parts().approvals().approverBuilder(described());
  }

  /**
   * {@return a builder for the site's zone} Add the records, such as by {@code replace(…)}. It
   * takes none from a master that is not {@link #lost}.
   *
   * @throws IllegalStateException if the site has no zone
   */
  public DnsUpdaterBuilder dns() {
    return builtIn("aws")
        .map(own -> own.dns().get())
        .or(() -> cluster.connections().cloud().flatMap(SiteCloud::dns))
        .orElseThrow(() -> missing("zone"))
        .lost(addresses(lost::contains))
        .surviving(addresses(name -> !lost.contains(name)));
  }

  /**
   * {@return a builder for the site's target groups} Add {@code targets(…)} and {@code leaving(…)}.
   *
   * @throws IllegalStateException if the site has no target groups
   */
  public LoadBalancerUpdaterBuilder balancer() {
    return builtIn("aws")
        .map(own -> own.balancer().get())
        .or(() -> cluster.connections().cloud().flatMap(SiteCloud::balancer))
        .orElseThrow(() -> missing("targetGroups"))
        .surviving(addresses(name -> !lost.contains(name)));
  }

  private String[] addresses(Predicate<String> name) {
    return cluster.hosts().stream()
        .filter(host -> name.test(host.name()))
        .map(host -> host.master().address())
        .filter(Master::isIpAddress)
        .toArray(String[]::new);
  }

  /**
   * {@return a builder that adds the new masters to etcd} It is complete for the platform: up to
   * OpenShift 4.3 it runs the signer, and with kubeadm it first deletes the lost Nodes. From
   * OpenShift 4.12 on, an operator adds the members, and {@code build()} names the call for that.
   */
  public MemberExpander.Builder expander() {
    Site site = withOnlySurvivor().recovery().site();
    SiteSettings settings = site.settings();
    if (settings.layout().stacked()) {
      return settings.platform().expander(site.recoverySite(), described());
    }
    MemberExpander.Builder expander = site.expander(described());
    site.parts().newStarter().ifPresent(expander::starter);
    return expander;
  }

  /** The only described master that is left stays the survivor after new ones have joined. */
  private ClusterOperations withOnlySurvivor() {
    List<ClusterHost> left =
        cluster.etcdHosts().stream().filter(host -> !lost.contains(host.name())).toList();
    return survivor.isEmpty() && left.size() == 1 ? survivor(left.get(0).name()) : this;
  }

  /**
   * {@return a client of the survivor's API server; without a survivor, of the first ready one} It
   * is closed with the description.
   *
   * @throws IllegalStateException if the cluster has no Kubernetes
   */
  public ApiClient kubernetes() {
    return builtIn("kubernetes")
        .map(own -> own.kubernetes().get())
        .orElseGet(() -> findApiSite().kubernetes());
  }

  /** A section of the site file takes their place. */
  private Optional<SimulatedClients> builtIn(String section) {
    return cluster.platform() instanceof SimulatedClients.Source source
            && cluster.settings().section(section).keys().isEmpty()
        ? source.clients()
        : Optional.empty();
  }

  /** Any ready API server will do, so only an outage needs the choice of a survivor. */
  private Site findApiSite() {
    if (!cluster.hasPresentMasters()) {
      return scoped().findApiSite();
    }
    List<ClusterHost> left =
        cluster.etcdHosts().stream().filter(host -> !lost.contains(host.name())).toList();
    if (survivor.isPresent() || left.size() < 2) {
      return recovery().site();
    }
    // An external etcd's hosts all lead to the same API server.
    List<ClusterHost> stacked =
        left.stream().filter(host -> host.runs(ClusterHost.Role.API)).toList();
    if (stacked.size() < 2) {
      return survivor((stacked.isEmpty() ? left : stacked).get(0).name()).recovery().site();
    }
    List<Refusal> reasons = new ArrayList<>();
    for (ClusterHost host : stacked) {
      try {
        Site site = survivor(host.name()).recovery().site();
        Link api =
            ApiProofs.on(site.kubernetes(), host.master(), cluster.connect(host.name()))
                .prove(READY_LIMIT)
                .get(0);
        if (api.isProven()) {
          return site;
        }
        reasons.add(
            new Refusal(
                Code.API_UNREACHABLE,
                host.name() + ": " + String.join(" ", api.evidence()),
                "'recover diagnose' names the cause. To use that server anyway, choose it with %s."
                    .formatted(Setting.SURVIVOR)));
      } catch (RefusedException e) {
        reasons.addAll(e.refusals());
      }
    }
    throw new RefusedException(reasons.stream().distinct().toList());
  }

  /** {@return the whole recovery with these masters} Add its source with {@code restoring(…)}. */
  public ClusterRestore recovery() {
    ClusterRestore restore =
        ClusterRestore.of(description())
            .lost(lost.toArray(String[]::new))
            .masters(fresh.toArray(Master[]::new));
    survivor.ifPresent(restore::survivor);
    return restore;
  }

  private List<Master> described() {
    return fresh.stream().map(master -> SiteAssembly.asDescribed(cluster, master)).toList();
  }

  private static IllegalStateException missing(String key) {
    return new IllegalStateException(
        "the site has no '%s' in its section 'aws'. Add the key to the site file".formatted(key));
  }

  @Override
  public String toString() {
    return cluster
        + survivor.map(name -> "; survivor: " + name).orElse("")
        + (lost.isEmpty() ? "" : "; lost: " + String.join(", ", lost))
        + (fresh.isEmpty() ? "" : "; new: " + fresh);
  }
}
