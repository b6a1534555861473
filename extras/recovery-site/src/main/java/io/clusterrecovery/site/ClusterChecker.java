package io.clusterrecovery.site;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.QuorumRestorerBuilder;
import io.clusterrecovery.internal.shared.host.HostLogin;
import io.clusterrecovery.internal.shared.master.KubeletSigner;
import io.clusterrecovery.internal.shared.plan.Forecasts;
import io.clusterrecovery.internal.shared.plan.MasterNames;
import io.clusterrecovery.internal.shared.settings.Limits;
import io.clusterrecovery.internal.shared.settings.SetOnce;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import io.clusterrecovery.internal.shared.threads.QuickObservation;
import io.clusterrecovery.internal.shared.threads.UnreadNotes;
import io.clusterrecovery.site.internal.check.BackupForecast;
import io.clusterrecovery.site.internal.check.BalancerForecast;
import io.clusterrecovery.site.internal.check.CheckFindings;
import io.clusterrecovery.site.internal.check.CloudForecast;
import io.clusterrecovery.site.internal.check.HealthForecast;
import io.clusterrecovery.site.internal.check.MasterForecasts;
import io.clusterrecovery.site.internal.check.RouteForecast;
import io.clusterrecovery.site.internal.check.Scenario;
import io.clusterrecovery.site.internal.cluster.Cluster;
import io.clusterrecovery.site.internal.recovery.Site;
import io.clusterrecovery.site.internal.scope.ScopedCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Says whether a working cluster could be recovered. It asks the recovery's own planners what they
 * would refuse in each disaster. It changes nothing, and takes no lock. Immutable and thread-safe.
 *
 * <pre>{@code
 * RecoveryReadiness found = ClusterChecker.on(cluster).ageKey(Path.of("key.txt")).build().check();
 * }</pre>
 *
 * <p>No new host exists yet, so the check plans each master's replacement as if that master's own
 * host were the new one. If a master lacks a basic program, or etcd's client certificate, more
 * obstacles may follow. A look that has timed out twice is not proven.
 *
 * <p>There is no remedy for losing one of fewer than three masters, for losing all masters on
 * OpenShift or with kubeadm's external etcd, for a restore on an arbiter, or for own data on
 * OpenShift 4.1 to 4.3. On OpenShift 4.12 to 4.17, own data can be restored only while the
 * survivor's etcd still answers. On 4.12 and later, only etcd's certificates get the warning of
 * their end. The login of OpenShift 4.1's signer is not tried.
 *
 * <p>The check sends no write to AWS. On the cluster in memory, give it {@code
 * fromSnapshot(cluster.saveSnapshot())}.
 */
public final class ClusterChecker {
  private static final Duration USUAL_AGE = Duration.ofHours(26);
  private static final Duration LOGIN_LIMIT = Duration.ofSeconds(10);

  private final Cluster cluster;
  private final Optional<Path> key;
  private final Optional<Path> snapshot;
  private final Duration maxAge;

  private ClusterChecker(Builder settings) {
    this.cluster = settings.cluster;
    this.key = Optional.ofNullable(settings.key);
    this.snapshot = Optional.ofNullable(settings.snapshot);
    this.maxAge = Objects.requireNonNullElse(settings.maxAge, USUAL_AGE);
  }

  private ClusterChecker(ClusterChecker settings, Cluster cluster) {
    this.cluster = cluster;
    this.key = settings.key;
    this.snapshot = settings.snapshot;
    this.maxAge = settings.maxAge;
  }

  /** {@return a builder} The description stays the caller's. */
  public static Builder on(ClusterDescription cluster) {
    return new Builder(requireNonNull(cluster, "cluster").unwrap());
  }

  /**
   * {@return the answers} A master that is down or denies the login is not ready. What times out
   * twice is not proven.
   *
   * @throws RefusedException if the check could not be made, such as when no master can be asked
   */
  public RecoveryReadiness check() {
    return QuickObservation.run(() ->
        Forecasts.make(
            "check the recovery",
            run ->
                cluster
                    .connections()
                    .resources()
                    .whileOpen(() ->
                        new ClusterChecker(this, ScopedCluster.of(cluster, List.of(), List.of()))
                            .check(run))));
  }

  private RecoveryReadiness check(RunContext run) {
    CheckFindings findings = new CheckFindings();
    return UnreadNotes.collectWithInner(findings::warn, () -> check(findings, run));
  }

  private RecoveryReadiness check(CheckFindings findings, RunContext run) {
    Instant now = run.clock().now();
    Map<ClusterHost, Refusal> failedLogins = logIn(findings);
    List<ClusterHost> answering =
        cluster.hosts().stream().filter(host -> !failedLogins.containsKey(host)).toList();
    HealthForecast health = new HealthForecast(cluster, answering, findings);
    Supplier<Optional<Diagnosis>> diagnosis = Concurrently.supply(health::diagnose);
    BackupForecast backups = new BackupForecast(cluster, key, snapshot, maxAge, findings);
    CompletableFuture<Boolean> others =
        Concurrently.start(() -> {
          new RouteForecast(cluster, findings).check();
          new CloudForecast(cluster, findings).check(run);
          health.checkHosts();
          new BalancerForecast(cluster, findings).check(answering);
          return true;
        });
    BackupForecast.Source source = backups.check(run);
    if (cluster.traits().readmitsKubelets() && !answering.isEmpty()) {
      source
          .time()
          .flatMap(
              time -> KubeletSigner.findYounger(cluster.connect(answering.get(0).name()), time))
          .ifPresent(warning -> findings.warn(warning + " Take a new backup."));
    }
    new MasterForecasts(cluster, answering, findings, run).check(host -> restoreOn(host, source));
    Concurrently.join(others);
    diagnosis.get().ifPresent(first -> health.judge(first, failedLogins));
    MasterNames names = cluster.masterNames();
    return new RecoveryReadiness(
        now,
        cluster.etcdHosts().stream().map(ClusterHost::name).toList(),
        findings.list(names),
        findings.warnings(names),
        source.time().map(time -> time.isAfter(now) ? Duration.ZERO : Duration.between(time, now)));
  }

  private Site restoreOn(ClusterHost survivor, BackupForecast.Source source) {
    Optional<Path> file = source.snapshot();
    return ClusterRestore.of(cluster.description())
        .survivor(survivor.name())
        .restoring(
            file.isPresent()
                ? restorer -> restorer.fromSnapshot(file.get()).acceptSnapshotAge(maxAge)
                : QuorumRestorerBuilder::fromOwnData)
        .site();
  }

  /** {@return the reasons of the logins that have failed} */
  private Map<ClusterHost, Refusal> logIn(CheckFindings findings) {
    Map<ClusterHost, Refusal> failures = new ConcurrentHashMap<>();
    Concurrently.map(
        cluster.hosts(),
        host -> {
          Set<Scenario> needing = Scenario.needing(host, cluster);
          RemoteHost remote = cluster.connect(host.name());
          return findings
              .attempt(
                  needing,
                  () -> logIn(host, remote),
                  (failure, own) -> failure.ifPresent(why -> own.refuse(why, needing)))
              .flatMap(failure -> failure)
              .map(why -> failures.put(host, why));
        });
    if (failures.size() == cluster.hosts().size()) {
      throw new RefusedException(cluster.hosts().stream().map(failures::get).toList());
    }
    return failures;
  }

  private Optional<Refusal> logIn(ClusterHost host, RemoteHost remote) {
    return HostLogin.attempt(remote, LOGIN_LIMIT, () -> true)
        .map(failed ->
            new Refusal(failed.why().code(), failed.about(host.name()), failed.why().next()));
  }

  @Override
  public String toString() {
    return "ClusterChecker of " + cluster;
  }

  /** Collects the settings; each can be given once. Not thread-safe. */
  public static final class Builder {
    private final Cluster cluster;
    private @Nullable Path key;
    private @Nullable Path snapshot;
    private @Nullable Duration maxAge;

    private Builder(Cluster cluster) {
      this.cluster = cluster;
    }

    /**
     * Sets the file with the private key of the site's backups. Without it, their content is not
     * proven.
     */
    public Builder ageKey(Path file) {
      key = SetOnce.value("ageKey", key, file);
      return this;
    }

    /**
     * Sets a plain snapshot that a survivor would be restored from, in place of the newest backup.
     */
    public Builder fromSnapshot(Path file) {
      snapshot = SetOnce.value("fromSnapshot", snapshot, file);
      return this;
    }

    /** Sets how old the backup may be, more than zero; 26 hours by default. */
    public Builder maxAge(Duration age) {
      maxAge = SetOnce.value("maxAge", maxAge, Limits.positive("maxAge", age));
      return this;
    }

    /** {@return the checker} Does no I/O. */
    public ClusterChecker build() {
      return new ClusterChecker(this);
    }

    @Override
    public String toString() {
      return "ClusterChecker of " + cluster + ", not built yet";
    }
  }
}
