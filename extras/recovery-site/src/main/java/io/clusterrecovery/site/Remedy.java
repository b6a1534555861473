package io.clusterrecovery.site;

import static io.clusterrecovery.internal.shared.failure.Refusals.refused;

import io.clusterrecovery.Clock;
import io.clusterrecovery.Code;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.Printable;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.Report;
import io.clusterrecovery.RunId;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.etcd.HistoryCheck;
import io.clusterrecovery.etcd.QuorumRestorer;
import io.clusterrecovery.etcd.internal.ranking.Prescription;
import io.clusterrecovery.etcd.internal.shared.Defragmentation;
import io.clusterrecovery.etcd.internal.shared.KubeadmCertificates;
import io.clusterrecovery.internal.shared.files.StateFolder;
import io.clusterrecovery.internal.shared.plan.ForwardingStep;
import io.clusterrecovery.internal.shared.plan.SdkSteps;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import io.clusterrecovery.site.internal.cluster.Cluster;
import io.clusterrecovery.site.internal.remedy.Abandonment;
import io.clusterrecovery.site.internal.remedy.KubeletRenewal;
import io.clusterrecovery.site.internal.remedy.MasterLogins;
import io.clusterrecovery.site.internal.scope.ScopedCluster;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A way out of an outage, ready to be planned and run: a {@link ClusterRestore}, a {@link
 * MasterChange}, the end of an unwanted cluster, the renewal of certificates, or new room in a full
 * database. It checks the cluster for itself, whatever a diagnosis has said. It uses the
 * connections of its {@link ClusterDescription}. Thread-safe.
 */
public final class Remedy {
  private final Clock clock;
  private final String name;
  private final Function<String, Runbook.Builder> runbook;
  private final RemoteHost host;
  private final Optional<Supplier<QuorumRestorer>> restorer;

  Remedy(
      Clock clock,
      String name,
      Function<String, Runbook.Builder> runbook,
      RemoteHost host,
      Optional<Supplier<QuorumRestorer>> restorer) {
    this.clock = clock;
    this.name = name;
    this.runbook = runbook;
    this.host = host;
    this.restorer = restorer;
  }

  /**
   * {@return the renewal of certificates, as {@link KubeadmCertificates} does it, on one host after
   * the other} On OpenShift 4.12 and later, it readmits the nodes whose kubelets' certificates have
   * expired.
   *
   * @param names the hosts, or on OpenShift any Nodes; without any, all of them
   * @throws RefusedException if kubeadm has not set the API servers up, and on OpenShift if no API
   *     server is ready
   */
  public static Remedy renewing(ClusterDescription cluster, String... names) {
    return renewing(cluster.unwrap(), names);
  }

  private static Remedy renewing(Cluster cluster, String... names) {
    if (!cluster.hasPresentMasters()) {
      return renewing(
          ScopedCluster.forRemedy(
              cluster,
              cluster.hosts().stream().filter(host -> List.of(names).contains(host.name())),
              List.of()),
          names);
    }
    if (cluster.traits().readmitsKubelets()) {
      KubeletRenewal renewal = KubeletRenewal.connect(cluster, List.of(names));
      return new Remedy(
          cluster.clock(),
          "renew certificates",
          name -> {
            Runbook.Builder book = Runbook.named(name);
            book.step(renewal.operation(), cluster.masterNames().addTo(renewal));
            return SdkSteps.mark(book);
          },
          cluster.connect(renewal.through().name()),
          Optional.empty());
    }
    boolean withEtcd = cluster.platform().hasKubeadmCertificates();
    List<ClusterHost> hosts = findKubeadmHosts(cluster, names);
    Map<String, RecoveryStep<Boolean>> steps = new LinkedHashMap<>();
    List<KubeadmCertificates> renewals = new ArrayList<>();
    for (ClusterHost each : hosts) {
      RemoteHost host = cluster.connect(each.name());
      KubeadmCertificates renewal =
          withEtcd && each.runs(ClusterHost.Role.ETCD)
              ? KubeadmCertificates.on(host, cluster.etcd(each.name()))
              : KubeadmCertificates.on(host);
      renewals.add(renewal);
      steps.put("renew certificates: " + each.name(), renewal);
    }
    steps.put(
        "renew certificates: " + hosts.get(0).name(),
        cluster
            .masterNames()
            .addTo(withEtcd ? firstStep(renewals, cluster, hosts) : withoutEtcd(renewals.get(0))));
    return new Remedy(
        cluster.clock(),
        "renew certificates",
        name -> {
          Runbook.Builder book = Runbook.named(name);
          steps.forEach(book::step);
          return SdkSteps.mark(book);
        },
        cluster.connect(hosts.get(0).name()),
        Optional.empty());
  }

  /**
   * {@return the end of an unwanted cluster on these masters, as {@link HistoryCheck#discarding}
   * does it} Diagnose again afterwards.
   *
   * @param kept a master of the cluster that stays; without one, only an empty cluster is discarded
   * @param snapshot one of the real cluster, by which a cluster in its place is recognized
   * @throws IllegalArgumentException if the names do not fit the cluster
   */
  public static Remedy discarding(
      ClusterDescription cluster,
      List<String> names,
      Optional<String> kept,
      Optional<Path> snapshot) {
    return discarding(cluster.unwrap(), names, kept, snapshot);
  }

  private static Remedy discarding(
      Cluster cluster, List<String> names, Optional<String> kept, Optional<Path> snapshot) {
    List<ClusterHost> hosts =
        names.stream().map(each -> ScopedCluster.findHost(cluster, each)).distinct().toList();
    Optional<ClusterHost> staying = kept.map(each -> ScopedCluster.findHostOrMember(cluster, each));
    if (!cluster.hasPresentMasters()) {
      return discarding(
          ScopedCluster.forRemedy(
              cluster, Stream.concat(hosts.stream(), staying.stream()), List.of()),
          names,
          kept,
          snapshot);
    }
    if (staying.filter(hosts::contains).isPresent()) {
      throw new IllegalArgumentException(
          "you keep the cluster of %s, so that master has to stay as it is"
              .formatted(kept.orElseThrow()));
    }
    MasterLogins logins = MasterLogins.attempt(cluster, List.of());
    logins.requireAllOf(Stream.concat(hosts.stream(), staying.stream()).toList());
    HistoryCheck.Builder check = cluster.historyCheck();
    for (ClusterHost host : logins.answering()) {
      check.staying(
          cluster.memberOf(host), cluster.connect(host.name()), () -> cluster.etcd(host.name()));
    }
    staying.map(cluster::memberOf).ifPresent(check::keepClusterOf);
    RecoveryStep<List<String>> step =
        check.build().discarding(hosts.stream().map(cluster::memberOf).toList(), snapshot);
    return new Remedy(
        cluster.clock(),
        "discard the cluster on " + String.join(", ", names),
        name -> {
          Runbook.Builder book = Runbook.named(name);
          book.step(step.operation(), cluster.masterNames().addTo(step));
          return SdkSteps.mark(book);
        },
        cluster.connect(hosts.get(0).name()),
        Optional.empty());
  }

  /**
   * {@return the end of etcd's alarm NOSPACE} It drops the old revisions, defragments one member at
   * a time with the leader last, disarms the alarm, and proves a write. Its plan reads all keys. It
   * refuses if these alone exceed the quota, or if a voter is down and quorum needs all others.
   *
   * @throws RefusedException if no master answers
   */
  public static Remedy freeingSpace(ClusterDescription cluster) {
    Cluster described = cluster.unwrap();
    Cluster present =
        described.hasPresentMasters()
            ? described
            : ScopedCluster.forRemedy(described, Stream.empty(), List.of());
    MasterLogins logins = MasterLogins.attempt(present, List.of());
    logins.requireAnyOf(present.etcdHosts());
    RecoveryStep<Boolean> step =
        present
            .masterNames()
            .addTo(
                Defragmentation.on(
                    present.method(),
                    logins.answering().stream().map(ClusterHost::name).toList(),
                    present::connect,
                    present::etcd));
    return new Remedy(
        present.clock(),
        step.operation(),
        name -> {
          Runbook.Builder book = Runbook.named(name);
          book.step(step.operation(), step);
          return SdkSteps.mark(book);
        },
        present.connect(logins.answering().getFirst().name()),
        Optional.empty());
  }

  /** {@return the remedy of an advice to end a run} */
  static Remedy ending(Cluster cluster, Prescription way, Abandonment.Ending ending) {
    String run = way.run().orElseThrow();
    RecoveryStep<Boolean> step =
        ClusterOperations.of(cluster.description()).ending(new RunId(run), ending);
    return new Remedy(
        cluster.clock(),
        (ending == Abandonment.Ending.ROLL_BACK ? "roll back " : "abandon ") + run,
        name -> {
          Runbook.Builder book = Runbook.named(name);
          book.step(step.operation(), step);
          return SdkSteps.mark(book);
        },
        cluster.connect(way.advice().hosts().get(0)),
        Optional.empty());
  }

  /** Where another installer runs etcd, as kubespray does, the hosts are asked. */
  private static List<ClusterHost> findKubeadmHosts(Cluster cluster, String... names) {
    List<ClusterHost> wanted =
        names.length == 0
            ? cluster.hosts()
            : Stream.of(names).distinct().map(cluster::host).toList();
    if (cluster.platform().hasKubeadmCertificates()) {
      return wanted;
    }
    List<ClusterHost> found =
        wanted.stream()
            .filter(host ->
                host.runs(ClusterHost.Role.API)
                    && KubeadmCertificates.areUsedOn(cluster.connect(host.name())))
            .toList();
    if (found.isEmpty() || (names.length > 0 && !found.equals(wanted))) {
      throw refused(
          Code.PLATFORM_UNSUPPORTED,
          "The SDK renews only certificates that kubeadm has made, and those of the kubelets of OpenShift 4.12 and later. It finds no API server of kubeadm on %s."
              .formatted(
                  String.join(
                      ", ",
                      wanted.stream()
                          .filter(host -> !found.contains(host))
                          .map(ClusterHost::name)
                          .toList())),
          "Renew them in the way that they were made, and restart the programs that use them.");
    }
    return found;
  }

  private static RecoveryStep<Boolean> withoutEtcd(KubeadmCertificates renewal) {
    return new ForwardingStep<>(
        renewal,
        run -> {
          Prepared<Boolean> own = renewal.prepare(run);
          Plan.Builder plan = own.plan().toBuilder();
          plan.warn(
              "kubeadm has not set etcd up, so this renewal neither checks nor renews etcd's own certificates, and does not restart etcd.");
          return new Prepared<>(plan.build(), own.act());
        });
  }

  /**
   * The first step of a renewal compares the data of all members that will restart, and warns for
   * all of them.
   */
  private static RecoveryStep<Boolean> firstStep(
      List<KubeadmCertificates> renewals, Cluster cluster, List<ClusterHost> restarted) {
    KubeadmCertificates renewal = renewals.get(0);
    List<String> members = restarted.stream().map(ClusterHost::member).toList();
    return new ForwardingStep<>(
        renewal,
        run -> {
          ClusterOperations.of(cluster.description())
              .historyCheck()
              .build()
              .checkRestartOf(members);
          Prepared<Boolean> own = renewal.prepare(run);
          Plan.Builder plan = own.plan().toBuilder();
          Concurrently.map(
                  renewals,
                  each -> each.findQuorumRisk().filter(risk -> !each.plan().changes().isEmpty()))
              .stream()
              .flatMap(Optional::stream)
              .distinct()
              .forEach(plan::warn);
          return new Prepared<>(plan.build(), own.act());
        });
  }

  /**
   * Shows the plan, asks, and runs it, as {@link Runbook#confirmAndRun()} does. The run gets a new
   * journal, of which a master keeps a copy. To continue one, use {@link #runbook(Path)}.
   *
   * @return the report of a run that has succeeded
   */
  public Report confirmAndRun() {
    RunId id = RunId.startingAt(clock.now());
    return runbook(StateFolder.of("journals").resolve(id.value()))
        .runId(id)
        .build()
        .confirmAndRun();
  }

  /** {@return a new builder of the runbook} Journal, listener and confirmation are set there. */
  public Runbook.Builder runbook() {
    return runbook.apply(name).clock(clock);
  }

  /** {@return the same with a journal, of which a master keeps a copy} */
  public Runbook.Builder runbook(Path journal) {
    return runbook().journal(journal).journalCopyOn(host);
  }

  /**
   * {@return the restore alone, which can be rolled back; empty if this remedy restores nothing}
   */
  public Optional<QuorumRestorer> restorer() {
    return restorer.map(Supplier::get);
  }

  @Override
  public String toString() {
    return Printable.line(name);
  }
}
