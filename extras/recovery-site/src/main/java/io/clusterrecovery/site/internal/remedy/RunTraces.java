package io.clusterrecovery.site.internal.remedy;

import io.clusterrecovery.Code;
import io.clusterrecovery.JournalCopy;
import io.clusterrecovery.Master;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RecoveryPart;
import io.clusterrecovery.RunHistory;
import io.clusterrecovery.RunId;
import io.clusterrecovery.etcd.QuorumRestorer;
import io.clusterrecovery.etcd.QuorumRestorerBuilder;
import io.clusterrecovery.internal.shared.failure.Refusals;
import io.clusterrecovery.internal.shared.host.FailedObservation;
import io.clusterrecovery.internal.shared.host.HostLogin;
import io.clusterrecovery.internal.shared.host.Reading;
import io.clusterrecovery.internal.shared.host.RunFolder;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import io.clusterrecovery.site.ClusterHost;
import io.clusterrecovery.site.ClusterOperations;
import io.clusterrecovery.site.internal.cluster.Cluster;
import io.clusterrecovery.site.internal.sitefile.Masters;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds a run on the hosts: its journal's copy, its masters and its survivor. Changes nothing. */
public final class RunTraces {
  private static final Duration LOGIN_LIMIT = Duration.ofSeconds(10);

  private final Cluster cluster;
  private final RunId run;
  private final Map<Master, Optional<FailedObservation>> logins = new LinkedHashMap<>();
  private Optional<RunHistory> history = Optional.empty();

  private RunTraces(Cluster cluster, RunId run) {
    this.cluster = cluster;
    this.run = run;
  }

  /**
   * Logs in to the described masters, to these further ones, and to the run's new and lost masters.
   */
  public static RunTraces find(Cluster cluster, RunId run, List<Master> further) {
    RunTraces traces = new RunTraces(cluster, run);
    traces.logIn(Masters.of(cluster.hosts()));
    traces.history =
        traces.answering().stream()
            .flatMap(master -> traces.readJournal(master).stream())
            .findFirst();
    traces.logIn(further);
    traces.history.ifPresent(past ->
        traces.logIn(
            Stream.concat(past.newMasters().stream(), past.lostMasters().stream()).toList()));
    return traces;
  }

  private void logIn(List<Master> masters) {
    List<Master> unknown =
        masters.stream()
            .filter(one ->
                logins.keySet().stream().noneMatch(known -> MasterIdentity.isSameHost(known, one)))
            .toList();
    Concurrently.map(
            unknown,
            master ->
                Map.entry(
                    master,
                    HostLogin.attempt(
                        cluster.connections().host(master), LOGIN_LIMIT, () -> false)))
        .forEach(login -> logins.put(login.getKey(), login.getValue()));
  }

  private Optional<RunHistory> readJournal(Master master) {
    return Reading.find(() -> JournalCopy.read(cluster.connections().host(master), run))
        .orNote("which masters the run's journal on %s names".formatted(master.name()));
  }

  public Optional<RunHistory> history() {
    return history;
  }

  /** Of an earlier release's run, only the journal tells: a step comes before its restore. */
  boolean wasEmpty(ClusterHost survivor) {
    return cluster.connect(survivor.name()).read(RunFolder.emptyHostMarker(run)).isPresent()
        || history.flatMap(RunHistory::accepted).stream()
            .flatMap(plan -> plan.steps().stream().skip(1))
            .anyMatch(ahead -> ahead.step().equals(RecoveryPart.RESTORE.title()));
  }

  boolean hasChangedCloud() {
    return history.stream()
        .flatMap(past -> past.begun().stream())
        .anyMatch(id -> id.contains("/dns/") || id.contains("/targets/"));
  }

  List<Master> answering() {
    return logins.entrySet().stream()
        .filter(login -> login.getValue().isEmpty())
        .map(Map.Entry::getKey)
        .toList();
  }

  void tellSilent(Plan.Builder plan) {
    logins.forEach((master, login) ->
        login.ifPresent(failure -> {
          plan.warn(
              "%s is left out, because the SDK cannot log in there.".formatted(master.name()));
          failure.tell(master.name(), plan);
        }));
  }

  /** {@return the master on which the run has begun a restore} */
  Optional<ClusterHost> findSurvivor() {
    return cluster.etcdHosts().stream()
        .filter(host -> answering().contains(host.master()) && hasFile(host, "begun"))
        .findFirst();
  }

  ClusterHost requireSurvivor() {
    return findSurvivor()
        .orElseThrow(() ->
            Refusals.refused(
                Code.NOTHING_TO_ROLL_BACK,
                "No master that answers has a restore of run %s.".formatted(run),
                "'recover diagnose' names each unfinished run, with the command that ends it."));
  }

  boolean isVerifiedOn(ClusterHost survivor) {
    return hasFile(survivor, "restore.json");
  }

  /**
   * {@return a restorer with the run's masters} Its source plays no part in a rollback or a
   * release.
   */
  QuorumRestorer restorerOn(ClusterHost survivor) {
    List<Master> lost = history.map(RunHistory::lostMasters).orElse(List.of());
    QuorumRestorerBuilder restorer =
        ClusterOperations.of(cluster.description())
            .survivor(survivor.name())
            .lost(
                cluster.hosts().stream()
                    .filter(host ->
                        !host.equals(survivor)
                            && lost.stream()
                                .anyMatch(one -> MasterIdentity.isSameHost(one, host.master())))
                    .map(ClusterHost::name)
                    .toArray(String[]::new))
            .restorer()
            // It restores nothing, and releases only for a caller who has asked for that by name.
            .acceptRisksOfOlderState();
    // A corrected site file has the successors instead, and the run may have fenced the old hosts.
    for (Master old : lost) {
      if (answering().contains(old)
          && cluster.hosts().stream()
              .noneMatch(host ->
                  host.name().equals(old.name())
                      || MasterIdentity.isSameHost(old, host.master()))) {
        String member = cluster.platform().memberName(old.name());
        restorer
            .lost(member)
            .memberAt(member, old)
            .lostHost(member, cluster.connections().host(old));
      }
    }
    return restorer.fromOwnData().build();
  }

  private boolean hasFile(ClusterHost host, String name) {
    return cluster.connect(host.name()).read(RunFolder.of(run) + "/" + name).isPresent();
  }
}
