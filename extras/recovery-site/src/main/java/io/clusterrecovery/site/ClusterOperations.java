package io.clusterrecovery.site;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Code;
import io.clusterrecovery.Link;
import io.clusterrecovery.Master;
import io.clusterrecovery.Provisioner;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RunHistory;
import io.clusterrecovery.RunId;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.aws.DnsUpdaterBuilder;
import io.clusterrecovery.aws.LoadBalancerUpdaterBuilder;
import io.clusterrecovery.etcd.HistoryCheck;
import io.clusterrecovery.etcd.MemberExpander;
import io.clusterrecovery.etcd.QuorumRestorer;
import io.clusterrecovery.etcd.QuorumRestorerBuilder;
import io.clusterrecovery.etcd.internal.shared.RestorerInsides;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.plan.Provisioning;
import io.clusterrecovery.k8s.ClusterCleaner;
import io.clusterrecovery.k8s.CsrApprover;
import io.clusterrecovery.k8s.Machines;
import io.clusterrecovery.k8s.Readiness;
import io.clusterrecovery.k8s.internal.shared.ApiProofs;
import io.clusterrecovery.site.internal.cluster.Cluster;
import io.clusterrecovery.site.internal.operations.FilledBalancer;
import io.clusterrecovery.site.internal.operations.FilledDns;
import io.clusterrecovery.site.internal.operations.FilledGrowth;
import io.clusterrecovery.site.internal.operations.FilledKubernetes;
import io.clusterrecovery.site.internal.operations.GivenHosts;
import io.clusterrecovery.site.internal.operations.RecentSite;
import io.clusterrecovery.site.internal.operations.Succession;
import io.clusterrecovery.site.internal.recovery.NewMasters;
import io.clusterrecovery.site.internal.recovery.Site;
import io.clusterrecovery.site.internal.recovery.SiteAssembly;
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
import java.util.stream.Stream;

/**
 * The five operations of a described cluster, to run in your own order: one by one at a prompt, or
 * as a {@link #runbook}. Name the masters that are lost and new, and each builder has the hosts,
 * addresses and times that it needs. Its setters override these. For the SDK's own order, use
 * {@link #recovery()}.
 *
 * <pre>{@code
 * var cluster = ClusterOperations.of(description).lost("master-1", "master-2")
 *     .masters(new Master("master-3", "10.0.0.13"), new Master("master-4", "10.0.0.14"));
 * cluster.restorer().build().confirmAndRun();
 * cluster.dns().build().confirmAndRun();
 * }</pre>
 *
 * <p>Immutable and thread-safe: {@link #lost} and {@link #masters} return new operations.
 */
public final class ClusterOperations {
  private static final Duration READY_LIMIT = Duration.ofSeconds(10);

  private final Cluster cluster;
  private final Optional<String> survivor;
  private final List<String> lost;
  private final NewMasters masters;
  private final RecentSite recent;

  private ClusterOperations(
      Cluster cluster, Optional<String> survivor, List<String> lost, NewMasters masters) {
    this.cluster = cluster;
    this.recent = new RecentSite(cluster.clock());
    this.survivor = survivor;
    this.lost = lost;
    this.masters = masters;
  }

  /** {@return the operations of that cluster} The description stays the caller's to close. */
  public static ClusterOperations of(ClusterDescription cluster) {
    return new ClusterOperations(
        requireNonNull(cluster, "cluster").unwrap(),
        Optional.empty(),
        List.of(),
        new NewMasters.Given(List.of()));
  }

  /**
   * {@return these operations, with further masters that are gone for good} You vouch that they are
   * off. Keep the result: {@code cluster = cluster.lost("master-1")}.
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
    return new ClusterOperations(cluster, survivor, known, masters);
  }

  /**
   * {@return these operations, with the master to restore on} etcd and the API are reached through
   * that master. Needed if several masters are left.
   *
   * @throws IllegalArgumentException if the cluster has no such host
   */
  public ClusterOperations survivor(String name) {
    return new ClusterOperations(
        cluster, Optional.of(ScopedCluster.findHost(cluster, name).name()), lost, masters);
  }

  /**
   * {@return these operations, with the new masters} They take the places of the lost ones, in
   * order, as far as no present master has taken those. A second call replaces the masters of the
   * first.
   */
  public ClusterOperations masters(Master... masters) {
    List<Master> described =
        Stream.of(masters).map(master -> SiteAssembly.asDescribed(cluster, master)).toList();
    return new ClusterOperations(cluster, survivor, lost, new NewMasters.Given(described));
  }

  /**
   * {@return these operations, with new masters that do not exist yet} The step {@link
   * #newMasters()} makes them, and the later steps take their addresses from it. SSH must know a
   * host's key when it is made.
   */
  public ClusterOperations masters(Provisioner provisioner, String... names) {
    return new ClusterOperations(
        cluster, survivor, lost, NewMasters.Made.by(provisioner, cluster.clock(), names));
  }

  /**
   * {@return a builder of a runbook for this cluster} Add the operations with {@link
   * Runbook.Builder#then}. One plan shows all of them, also those for hosts that have yet to be
   * made.
   */
  public Runbook.Builder runbook(String name) {
    return Runbook.named(name).clock(cluster.clock());
  }

  /** {@return the description} */
  public ClusterDescription description() {
    return cluster.description();
  }

  /** {@return what is wrong, as {@link ClusterDiagnoser} finds it} Changes nothing. */
  public Diagnosis diagnose() {
    return ClusterDiagnoser.on(description())
        .lost(lost.toArray(String[]::new))
        .build()
        .diagnose()
        .naming(masters.there());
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
   * {@return the step that lets the provisioner of {@link #masters(Provisioner, String...)} make
   * the new masters}
   *
   * <p>Masters that were given with their addresses need no change. Without any, it waits for those
   * that OpenShift's Machine API makes by itself after a restore. Give them to {@link
   * MasterChange#add(Master)}. That connects to the masters; those that answer count as working.
   */
  public RecoveryStep<List<Master>> newMasters() {
    if (masters instanceof NewMasters.Made made) {
      return succession().declaring(new Provisioning(made.provisioner(), made.names()));
    }
    if (masters.any()) {
      return new Provisioning(new GivenHosts(masters.there()), masters.names());
    }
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
    return present.masterNames().addTo(new Abandonment(present, run, masters.find(), ending));
  }

  /** {@return these operations, on the hosts in scope} */
  private ClusterOperations scoped() {
    List<String> named = Stream.concat(lost.stream(), survivor.stream()).toList();
    return new ClusterOperations(
        ScopedCluster.of(cluster, named, masters.find()), survivor, lost, masters);
  }

  /**
   * {@return a builder of the restore on the survivor} Without a source, it takes the one that the
   * diagnosis advises, and its plan names that. As a rule, that is the survivor's own data. On a
   * platform that restores only snapshots, such as OpenShift 4.1 to 4.3, it is a fresh snapshot of
   * the survivor. The plan refuses if the advice needs a file or a choice.
   */
  public QuorumRestorerBuilder restorer() {
    if (lost.isEmpty() && survivor.isEmpty() && cluster.etcdHosts().size() > 1) {
      throw new IllegalArgumentException(
          "no master is lost. Write cluster = cluster.lost(…), since that call returns new operations. If all hosts are on, choose the one to restore on with cluster = cluster.survivor(…)");
    }
    QuorumRestorerBuilder restorer =
        recent.renew(() -> recovery().site()).parts().etcd().restorerBuilder();
    RestorerInsides.get().markAsDefaults(restorer);
    return restorer;
  }

  /**
   * {@return the wait until the API serves} Put it between the restore and the steps that need the
   * API.
   *
   * @throws IllegalStateException if the cluster has no Kubernetes
   */
  public RecoveryStep<Readiness> awaitingApi() {
    return inKubernetes().api();
  }

  /**
   * {@return a builder that approves the requests of the new masters} It takes those since the
   * restore: the one in its runbook, or the one that the survivor has on record for the last day.
   * Without a restore, add {@code createdAfter(…)}.
   *
   * @throws IllegalStateException if the cluster has no Kubernetes
   */
  public CsrApprover.Builder approver() {
    return inKubernetes().approver();
  }

  /**
   * {@return the wait until the nodes of the survivor and the new masters are Ready}
   *
   * @throws IllegalStateException if the cluster has no Kubernetes
   */
  public RecoveryStep<Readiness> awaitingNodes() {
    return inKubernetes().nodes();
  }

  /**
   * {@return a builder for the site's zone in Route 53} Unless you give records, each new master
   * gets those of a lost one. It takes none from a master that is not {@link #lost}.
   *
   * @throws IllegalStateException if the site has no zone
   */
  public DnsUpdaterBuilder dns() {
    return new FilledDns(succession()).builder();
  }

  /**
   * {@return the step of {@link #dns()} for any DNS service, also for that of {@link
   * ClusterReader#dnsRecords}}
   */
  public RecoveryStep<Boolean> correctingDns() {
    return new FilledDns(succession()).step();
  }

  /**
   * {@return a builder for the site's target groups in AWS} Unless you give targets, they are the
   * present masters that are not lost, and the new ones; {@code build()} then asks the hosts. The
   * lost masters leave.
   *
   * @throws IllegalStateException if the site has no target groups
   */
  public LoadBalancerUpdaterBuilder balancer() {
    return filledBalancer().builder();
  }

  /**
   * {@return the step of {@link #balancer()} for any load balancer, also for that of {@link
   * ClusterReader#targetPool}}
   */
  public RecoveryStep<Boolean> correctingBalancer() {
    return filledBalancer().step();
  }

  private FilledBalancer filledBalancer() {
    return new FilledBalancer(
        succession(),
        () ->
            recent
                .find()
                .flatMap(site -> site.settings().layout().description())
                .orElseGet(() -> scoped().cluster));
  }

  /**
   * {@return a builder that adds the new masters to etcd} It is complete for the platform: up to
   * OpenShift 4.3 it runs the signer, and with kubeadm it first deletes the lost Nodes. From
   * OpenShift 4.12 on, an operator adds the members, and {@code build()} names the call for that.
   */
  public MemberExpander.Builder expander() {
    return new FilledGrowth(succession(), survivorsSite()).builder();
  }

  /**
   * {@return a builder that deletes what the lost masters have left in Kubernetes} It finds the
   * time of the restore as {@link #approver()} does.
   *
   * @throws IllegalStateException if the cluster has no Kubernetes
   */
  public ClusterCleaner.Builder cleaner() {
    return inKubernetes().cleaner();
  }

  private FilledKubernetes inKubernetes() {
    return new FilledKubernetes(succession(), findApiSite());
  }

  private Succession succession() {
    return new Succession(
        cluster,
        lost.stream().map(name -> ScopedCluster.findHost(cluster, name)).toList(),
        masters);
  }

  private Site survivorsSite() {
    return recent.find().orElseGet(() -> recent.renew(() -> withOnlySurvivor().recovery().site()));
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
    return findApiSite().kubernetes();
  }

  /** Any ready API server will do, so only an outage needs the choice of a survivor. */
  private Site findApiSite() {
    if (survivor.isPresent() || (!lost.isEmpty() && withOnlySurvivor().survivor.isPresent())) {
      return survivorsSite();
    }
    if (!cluster.hasPresentMasters()) {
      return scoped().findApiSite();
    }
    List<ClusterHost> left =
        cluster.etcdHosts().stream().filter(host -> !lost.contains(host.name())).toList();
    if (left.size() < 2) {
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

  /** {@return the whole recovery with these masters, in the SDK's order} */
  public ClusterRestore recovery() {
    ClusterRestore restore =
        ClusterRestore.of(description())
            .lost(lost.toArray(String[]::new))
            .masters(masters.there().toArray(Master[]::new));
    if (masters instanceof NewMasters.Made made) {
      restore.masters(made);
    }
    survivor.ifPresent(restore::survivor);
    return restore;
  }

  @Override
  public String toString() {
    return cluster
        + survivor.map(name -> "; survivor: " + name).orElse("")
        + (lost.isEmpty() ? "" : "; lost: " + String.join(", ", lost))
        + (masters.any()
            ? "; new: " + (masters.there().isEmpty() ? masters.names() : masters.there())
            : "");
  }
}
