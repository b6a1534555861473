package io.clusterrecovery.etcd.internal.restore;

import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Code;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.RunId;
import io.clusterrecovery.etcd.internal.history.MemberHistory;
import io.clusterrecovery.etcd.internal.history.StartRules;
import io.clusterrecovery.etcd.internal.hold.ApiServerStop;
import io.clusterrecovery.etcd.internal.hold.ControllerRelease;
import io.clusterrecovery.etcd.internal.host.HostData;
import io.clusterrecovery.etcd.internal.members.LostHost;
import io.clusterrecovery.etcd.internal.members.Place;
import io.clusterrecovery.etcd.internal.setup.EtcdInstance;
import io.clusterrecovery.internal.shared.host.FailedObservation;
import io.clusterrecovery.internal.shared.host.HostLogin;
import io.clusterrecovery.internal.shared.host.RunAge;
import io.clusterrecovery.internal.shared.host.RunFolder;
import io.clusterrecovery.internal.shared.plan.OpenTasks;
import io.clusterrecovery.internal.shared.plan.Task;
import io.clusterrecovery.internal.shared.plan.TaskSubject;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The part of a rollback that lets start what its run has stopped: members, API servers and
 * controllers. It leaves the fences of other runs in place. A host that cannot be asked becomes a
 * task, and a repeated rollback does the rest.
 */
final class FenceUndo {
  private final RestoreSettings settings;
  private final RollbackProof proof;
  private final RunId undone;
  private final Plan.Builder plan;
  private final List<RemoteHost> answering = new ArrayList<>();

  /** The hosts that the rollback may start, by the names of their members. */
  private final Map<String, RemoteHost> starting = new LinkedHashMap<>();

  /** All hosts of other members that answer, by the names of their members. */
  private final Map<String, RemoteHost> others = new LinkedHashMap<>();

  private FenceUndo(RollbackProof proof, RunId undone, Plan.Builder plan) {
    this.settings = proof.settings();
    this.proof = proof;
    this.undone = undone;
    this.plan = plan;
  }

  /**
   * Plans it.
   *
   * @param moved whether the survivor's old data is aside
   * @param plan has the changes on the survivor already
   */
  static Consumer<RunContext> prepare(
      RollbackProof proof, RunId undone, boolean moved, RunContext run, Plan.Builder plan) {
    FenceUndo undo = new FenceUndo(proof, undone, plan);
    undo.findHosts();
    undo.starting.values().forEach(run::lockAlso);
    undo.keepOtherFences();
    undo.keepEmptied();
    undo.keepRivals(moved);
    return undo.lift(run);
  }

  private void findHosts() {
    List<RemoteHost> hosts = settings.hosts();
    List<Optional<FailedObservation>> logins =
        Concurrently.map(
            hosts,
            host ->
                host.equals(settings.survivor())
                    ? Optional.empty()
                    : HostLogin.attempt(host, HostLogin.slowLimit(host), () -> false));
    for (int i = 0; i < hosts.size(); i++) {
      RemoteHost host = hosts.get(i);
      logins.get(i).ifPresentOrElse(why -> leaveOut(host, why), () -> answering.add(host));
    }
    starting.putAll(settings.memberHosts());
    starting.values().retainAll(answering);
    others.putAll(starting);
    if (SurvivorFence.isBy(undone, settings.survivor())) {
      starting.put(settings.memberName(), settings.survivor());
    }
    settings
        .lostHosts()
        .forEach((name, lost) -> {
          if (!settings.memberHosts().containsKey(name)) {
            lost.tryLogin()
                .ifPresentOrElse(why -> leaveOutLost(lost.host(), why), () -> addLost(name, lost));
          }
        });
  }

  private void addLost(String name, LostHost lost) {
    others.put(name, lost.host());
    if (lost.hasRecordOf(undone)) {
      starting.put(name, lost.host());
    }
  }

  /** A lost host is usually off, and then nothing remains to do. */
  private void leaveOutLost(RemoteHost host, FailedObservation failure) {
    if (failure.isOn(() -> false)) {
      leaveOut(host, failure);
    } else if (failure.reach() != FailedObservation.Reach.SILENT) {
      failure.tell(labelOf(host), plan);
    }
  }

  private void leaveOut(RemoteHost host, FailedObservation failure) {
    plan.warn(
        "The rollback leaves out %s, because the SDK cannot log in there."
            .formatted(labelOf(host)));
    failure.tell(labelOf(host), plan);
    OpenTasks.plan(
        plan,
        Task.about(
            TaskSubject.NOT_ROLLED_BACK.of(host.name()),
            "When %s answers again, repeat this rollback: the run may have locked that host, and stopped its programs. If the host is gone, 'recover diagnose' shows how to go on."
                .formatted(labelOf(host))));
  }

  /** The method starts the survivor together with its old data, so only a refusal prevents that. */
  private void keepRivals(boolean moved) {
    List<Place> withoutLogin = proof.servingBesides(others.values());
    if (others.isEmpty() && withoutLogin.isEmpty()) {
      return;
    }
    String survivor = settings.memberName();
    boolean byMethod =
        !plan.build().changes().isEmpty()
            && fencedBy(settings.survivor()).orElse(undone.value()).equals(undone.value());
    List<MemberHistory> all =
        new RollbackObserver(settings, undone, plan).readHistories(others, withoutLogin, moved);
    List<String> started =
        all.stream()
            .filter(one ->
                (byMethod && one.name().equals(survivor))
                    || (one.isFenced() && starting.containsKey(one.name())))
            .sorted(
                Comparator.comparing((MemberHistory one) -> !one.name().equals(survivor))
                    .thenComparingInt(one -> -one.members().size()))
            .map(MemberHistory::name)
            .toList();
    StartRules.ofRollback(undone, started, all)
        .forEach((member, why) -> {
          if (byMethod && member.equals(survivor)) {
            plan.refuse(
                Code.TWO_CLUSTERS,
                "After the rollback, %s %s. Its start could make two clusters."
                    .formatted(member, why),
                RollbackObserver.KEEP_OTHER);
          } else {
            keepStopped(member, why);
          }
        });
  }

  /**
   * A later run sets no fence where it finds one, and so relies on this run's. Its restore may be
   * on a host that was left out.
   */
  private void keepOtherFences() {
    Map<String, RemoteHost> hosts = new LinkedHashMap<>(starting);
    hosts.put(settings.memberName(), settings.survivor());
    hosts.forEach((name, host) ->
        fencedBy(host)
            .filter(run -> !run.equals(undone.value()))
            .ifPresent(other -> {
              keepStopped(name, "was fenced by run " + other);
              if (!answering.containsAll(settings.memberHosts().values())
                  && !RunAge.isOlder(other, undone.value())) {
                plan.refuse(
                    Code.TWO_CLUSTERS,
                    "The run %s has fenced %s, and may have restored etcd since on a host where the SDK cannot log in."
                        .formatted(other, name),
                    "Make all hosts reachable, or roll that run back first. If its cluster is lost, 'recover diagnose' shows how to go on.");
              }
            }));
  }

  private Optional<String> fencedBy(RemoteHost host) {
    return settings.service().flatMap(service -> service.fencedBy(host)).map(RunFolder::runOf);
  }

  /** A growth moves a host's data aside. Without data, etcd could found a cluster. */
  private void keepEmptied() {
    new LinkedHashMap<>(starting)
        .forEach((name, host) -> {
          if (!name.equals(settings.memberName())
              && fencedBy(host).isPresent()
              && hasNoData(host)) {
            keepStopped(name, "has no data of etcd any more");
          }
        });
  }

  private boolean hasNoData(RemoteHost host) {
    return settings
        .method()
        .dataDirectory(host)
        .filter(path -> EtcdInstance.dataIn(host, path) instanceof HostData.None)
        .isPresent();
  }

  private void keepStopped(String member, String why) {
    if (starting.remove(member) != null) {
      plan.warn("%s %s, so the rollback does not start it.".formatted(member, why));
      plan.remains(
          "Let %s join again; 'recover diagnose' prints the command. If that calls it a former master, name it to 'recover add'."
              .formatted(member));
    }
  }

  private Consumer<RunContext> lift(RunContext run) {
    List<Consumer<RunContext>> unfences =
        starting.values().stream()
            .map(host -> settings.method().prepareUnfence(host, run, plan))
            .toList();
    return acting -> {
      unfences.forEach(unfence -> unfence.accept(acting));
      for (RemoteHost host : answering) {
        // On another machine, nobody knows whether the run was a rewind.
        if (settings.rewind() || ApiServerStop.isBy(undone, host)) {
          ApiServerStop.undo(host, undone);
        }
        if (settings.apiHosts().contains(host)) {
          ControllerRelease.undoHold(host, undone);
        }
      }
      Stream.concat(answering.stream(), others.values().stream())
          .distinct()
          .forEach(host -> OpenTasks.close(acting, TaskSubject.NOT_ROLLED_BACK.of(host.name())));
    };
  }
}
