package io.clusterrecovery.etcd.internal.restore;

import static io.clusterrecovery.internal.shared.Refusals.refused;
import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Code;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.RunId;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.MemberHealth;
import io.clusterrecovery.etcd.RestoreMethod.Undo;
import io.clusterrecovery.etcd.RollbackResult;
import io.clusterrecovery.etcd.internal.client.EtcdCallException;
import io.clusterrecovery.etcd.internal.client.EtcdClient;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.etcd.internal.health.EtcdLog;
import io.clusterrecovery.etcd.internal.history.HostHistory;
import io.clusterrecovery.etcd.internal.history.KnownHost;
import io.clusterrecovery.etcd.internal.history.MemberHistory;
import io.clusterrecovery.etcd.internal.history.PastRestore;
import io.clusterrecovery.etcd.internal.history.RestoreRecord;
import io.clusterrecovery.etcd.internal.history.StartRules;
import io.clusterrecovery.etcd.internal.hold.ApiServerStop;
import io.clusterrecovery.etcd.internal.hold.ControllerRelease;
import io.clusterrecovery.etcd.internal.members.LostHost;
import io.clusterrecovery.etcd.internal.platform.RestoredRevision;
import io.clusterrecovery.etcd.internal.restore.RestoreMarker.Undoing;
import io.clusterrecovery.etcd.internal.survivor.DataCheck;
import io.clusterrecovery.etcd.internal.survivor.HostDatabase;
import io.clusterrecovery.etcd.internal.survivor.SurvivorData;
import io.clusterrecovery.internal.shared.ChangesWithTasks;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Puts back what a restore has moved, unless somebody would lose by it. */
public final class RestoreRollback implements RecoveryStep<RollbackResult> {
  private final RestoreSettings settings;
  private final Optional<RunId> wanted;

  public RestoreRollback(RestoreSettings settings, Optional<RunId> wanted) {
    this.settings = settings;
    this.wanted = wanted;
  }

  @Override
  public String operation() {
    return "roll back the restore of quorum";
  }

  @Override
  public List<RemoteHost> hosts() {
    return settings.hosts();
  }

  @Override
  public Prepared<RollbackResult> prepare(RunContext run) {
    RemoteHost host = settings.survivor();
    Plan.Builder plan = Plan.of(operation(), settings.memberName() + " on " + host.name());
    if (settings.kind().emptyHost()) {
      // Without its data, etcd would found an empty cluster, and kubelets would end all pods.
      throw refused(
          Code.NOTHING_TO_ROLL_BACK,
          "%s was empty before the restore, so it has no earlier state.".formatted(host.name()),
          "Resume the run. To begin again, install the host anew.");
    }
    Optional<RestoreMarker> trace = trace();
    if (trace.isEmpty()) {
      plan.refuse(nothingThere());
      return new Prepared<>(
          plan.build(),
          acting -> {
            throw new RefusedException(List.of(nothingThere()));
          });
    }
    RunId undone = trace.get().run();
    plan.fact("restore", "run " + undone + ", started at " + trace.get().begunAt());
    return trace.get().undoing() == Undoing.DONE
        ? new Prepared<>(plan.build(), acting -> new RollbackResult(undone, List.of()))
        : rollback(trace.get(), run, plan);
  }

  private Prepared<RollbackResult> rollback(
      RestoreMarker trace, RunContext run, Plan.Builder plan) {
    RunId undone = trace.run();
    Undo undo = settings.method().prepareUndo(settings.survivor(), undone, run, plan);
    List<RemoteHost> emptied = undo.stage() == Undo.Stage.RESTORED ? emptied(plan) : List.of();
    List<RemoteHost> fenced = fencedHosts(undone);
    List<RemoteHost> superseded = superseded(fenced, undone, undo, plan);
    List<Consumer<RunContext>> unfences =
        fenced.stream()
            .filter(host -> !emptied.contains(host) && !superseded.contains(host))
            .map(host -> settings.method().prepareUnfence(host, run, plan))
            .toList();
    if (undo.stage() == Undo.Stage.RESTORED) {
      plan.warn("The rollback takes revisions back, so watchers may keep objects that are gone.");
      plan.remains(RestoreRevisions.restartWatchers(mayBeKubernetes()));
    }
    refusals(trace, undo).forEach(plan::refuse);
    return new Prepared<>(
        plan.build(),
        acting -> {
          requireNothingLost(trace, undo);
          RestoreMarker.undoing(settings.survivor(), undone);
          undo.act().accept(acting);
          unfences.forEach(unfence -> unfence.accept(acting));
          if (settings.rewind()) {
            settings.hosts().forEach(ApiServerStop::start);
          }
          settings
              .apiHosts()
              .forEach(host -> ControllerRelease.quietly(host).ifPresent(Runnable::run));
          RestoreMarker.undone(settings.survivor(), undone);
          return new RollbackResult(undone, ChangesWithTasks.of(acting));
        });
  }

  /**
   * {@return the hosts whose data a growth has moved aside} Without data, etcd could found a
   * cluster.
   */
  private List<RemoteHost> emptied(Plan.Builder plan) {
    List<RemoteHost> emptied = new ArrayList<>();
    settings
        .memberHosts()
        .forEach(
            (name, host) -> {
              if (settings.service().isPresent()
                  && DataCheck.of(host, settings.method(), () -> EtcdLog.EMPTY).data()
                      == MemberHealth.Data.NONE) {
                emptied.add(host);
                leaveStopped(name, "has no data of etcd any more", plan);
              }
            });
    return emptied;
  }

  /**
   * {@return the hosts whose cluster the restore of another run has replaced} Together they could
   * have quorum beside the restored cluster.
   */
  private List<RemoteHost> superseded(
      List<RemoteHost> fenced, RunId undone, Undo undo, Plan.Builder plan) {
    Map<String, RemoteHost> hosts = settings.otherHosts();
    hosts.values().retainAll(fenced);
    if (hosts.isEmpty()) {
      return List.of();
    }
    boolean restored = undo.stage() == Undo.Stage.RESTORED;
    if (!restored) {
      hosts.put(settings.memberName(), settings.survivor());
    }
    List<KnownHost> known = new ArrayList<>();
    hosts.forEach((name, host) -> known.add(KnownHost.of(name, KnownHost.Part.STAYS, host)));
    List<HostHistory> seen = settings.histories().observe(known);
    seen.forEach(host -> host.failure().ifPresent(plan::refuse));
    List<MemberHistory> all = seen.stream().flatMap(host -> host.history().stream()).toList();
    Map<String, PastRestore> old = StartRules.superseded(all);
    List<RemoteHost> staying = new ArrayList<>();
    for (MemberHistory member : all) {
      RemoteHost host = requireNonNull(hosts.get(member.name()));
      Optional<PastRestore> by =
          Optional.ofNullable(old.get(member.name()))
              .or(() -> restored ? fencedBefore(undone, host, member) : Optional.empty())
              .filter(past -> !past.record().run().equals(undone.value()));
      if (by.isPresent() && member.isFenced()) {
        staying.add(host);
        leaveStopped(
            member.name(),
            "has data from before the restore of run " + by.get().record().run(),
            plan);
      }
    }
    return staying;
  }

  /**
   * {@return an earlier restore on the survivor that has superseded a member which this run has not
   * touched} The data of that restore is moved aside, so only its record can be compared.
   */
  private Optional<PastRestore> fencedBefore(RunId undone, RemoteHost host, MemberHistory member) {
    return PastRestore.readAll(settings.survivor()).stream()
        .filter(past -> !past.record().run().equals(undone.value()) && past.supersedes(member))
        .findFirst()
        .filter(any -> !new LostHost(host, false).hasRecordOf(undone));
  }

  private static void leaveStopped(String member, String why, Plan.Builder plan) {
    plan.warn("%s %s, so the rollback does not start it.".formatted(member, why));
    plan.remains("Let %s join again; 'recover diagnose' prints the command.".formatted(member));
  }

  private boolean mayBeKubernetes() {
    SurvivorData restored = SurvivorData.of(settings.survivor(), settings.method());
    return !(restored instanceof SurvivorData.Read) || restored.identity().isPresent();
  }

  /** {@return the hosts that this restore may have fenced} */
  private List<RemoteHost> fencedHosts(RunId undone) {
    List<RemoteHost> hosts = new ArrayList<>(settings.memberHosts().values());
    if (SurvivorFence.isBy(undone, settings.survivor())) {
      hosts.add(settings.survivor());
    }
    settings
        .lostHosts()
        .forEach(
            (name, lost) -> {
              if (!settings.memberHosts().containsKey(name) && lost.hasRecordOf(undone)) {
                hosts.add(lost.host());
              }
            });
    return hosts;
  }

  /** Asked once more right before the first change: somebody may just have joined. */
  private void requireNothingLost(RestoreMarker trace, Undo undo) {
    List<Refusal> refusals = refusals(trace, undo);
    if (!refusals.isEmpty()) {
      throw new RefusedException(refusals);
    }
  }

  private List<Refusal> refusals(RestoreMarker trace, Undo undo) {
    if (undo.stage() != Undo.Stage.RESTORED) {
      return List.of();
    }
    Optional<Long> verified = verifiedRevision(trace.run());
    Optional<Long> baseline =
        verified.or(() -> RestoredRevision.read(settings.survivor(), trace.run()));
    boolean mustAnswer = verified.isPresent();
    EtcdEndpoints etcd = EtcdEndpoints.of(settings.etcd());
    try (EtcdClient client = etcd.connect(etcd.first())) {
      List<EtcdMember> members = client.members();
      mustAnswer |= baseline.isPresent();
      Set<String> written = baseline.isPresent() ? client.writtenSince(baseline.get()) : Set.of();
      return RollbackRules.refusals(new RollbackRules.Seen(members, written));
    } catch (EtcdCallException e) {
      if (e.kind() == EtcdCallException.Kind.ACCESS_DENIED) {
        return RollbackRules.refusals(onDisk(baseline, e));
      }
      boolean stoppedByUs = trace.undoing() == Undoing.BEGUN;
      return mustAnswer && !stoppedByUs ? List.of(untold(e)) : List.of();
    }
  }

  /** What etcd does not tell this client, its database does. */
  private RollbackRules.Seen onDisk(Optional<Long> baseline, EtcdCallException denied) {
    RemoteHost host = settings.survivor();
    try {
      String directory =
          settings
              .method()
              .dataDirectory(host)
              .orElseThrow(() -> new IOException("the data directory is unknown"));
      Set<String> written =
          baseline.isPresent()
              ? HostDatabase.writtenSince(host, directory, baseline.get())
              : Set.of();
      return new RollbackRules.Seen(HostDatabase.read(host, directory).current(), written);
    } catch (IOException e) {
      throw refused(
          Code.ETCD_ACCESS_DENIED,
          "The restored etcd does not accept this client (%s), and its database cannot be read: %s."
              .formatted(FailureText.of(denied), FailureText.of(e)),
          "Stop etcd on the survivor, then roll back again.",
          e);
    }
  }

  private Optional<Long> verifiedRevision(RunId run) {
    return RestoreRecord.readAll(settings.survivor()).stream()
        .filter(r -> r.run().equals(run.value()))
        .findFirst()
        .map(RestoreRecord::revision);
  }

  /**
   * One that was never verified may never have come up, and then nobody has relied on it; one that
   * serves must also tell what was written.
   */
  private static Refusal untold(EtcdCallException e) {
    if (e.kind() == EtcdCallException.Kind.REFUSED) {
      return new Refusal(
          Code.ROLLBACK_WOULD_LOSE,
          "The restored etcd can no longer list what clients have written since the restore, for example because of a compaction: %s."
              .formatted(FailureText.of(e)),
          "Keep the restored cluster. The old data stays on the host.");
    }
    return new Refusal(
        Code.ETCD_UNREACHABLE,
        "The restored etcd does not answer, so the SDK cannot check whether members have joined or clients have written: "
            + FailureText.of(e)
            + ".",
        "Start etcd on the survivor, then roll back again. Its log on the host may show why it does not answer.");
  }

  private Optional<RestoreMarker> trace() {
    List<RestoreMarker> all = RestoreMarker.on(settings.survivor());
    return wanted.isPresent()
        ? all.stream().filter(t -> t.run().equals(wanted.get())).findFirst()
        : all.stream().filter(t -> t.undoing() != Undoing.DONE).reduce((older, newer) -> newer);
  }

  private Refusal nothingThere() {
    return new Refusal(
        Code.NOTHING_TO_ROLL_BACK,
        "%s has no record of %s."
            .formatted(
                settings.survivor().name(),
                wanted.map(run -> "a restore by run " + run).orElse("a restore")),
        "Check that this is the host on which etcd was restored.");
  }

  @Override
  public String toString() {
    return "RestoreRollback[%s of %s on %s]"
        .formatted(
            wanted.map(RunId::value).orElse("the newest restore"),
            settings.memberName(),
            settings.survivor().name());
  }
}
