package io.clusterrecovery.etcd.internal.restore;

import io.clusterrecovery.FailureText;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.etcd.internal.client.EtcdCallException;
import io.clusterrecovery.etcd.internal.hold.WorkerChanges;
import io.clusterrecovery.etcd.internal.members.QuorumObservation;
import io.clusterrecovery.etcd.internal.snapshot.StandInSnapshot;
import io.clusterrecovery.etcd.internal.snapshot.StoredNodes;
import io.clusterrecovery.internal.shared.plan.TaskSubject;
import io.clusterrecovery.internal.shared.threads.UnreadNotes;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The harm that the restore of a snapshot does to workers and applications.
 *
 * @param workers empty if the survivor's etcd has not told today's Nodes
 * @param hadWorkers whether the snapshot has a worker
 */
record ApplicationHarm(Optional<WorkerChanges> workers, boolean hadWorkers) {
  static final ApplicationHarm NONE = new ApplicationHarm(Optional.empty(), false);

  private static final String KEY = "changedWorkers";

  /** Each costs a call. Among more new Nodes, only a member's name shows a master. */
  private static final int MOST_READ = 30;

  /** Reads the Nodes of snapshot and survivor. Not knowing them is no reason to refuse. */
  static ApplicationHarm read(
      RestoreSettings settings,
      Snapshot snapshot,
      QuorumObservation seen,
      boolean replacing,
      RunContext run) {
    Optional<String> folder =
        snapshot.contents().kubernetes().identity().map(StoredNodes::folderOf);
    if (folder.isEmpty() || StandInSnapshot.is(snapshot)) {
      return NONE;
    }
    Set<String> members =
        Stream.concat(seen.listed().stream(), snapshot.contents().members().stream())
            .map(EtcdMember::name)
            .collect(Collectors.toSet());
    Predicate<String> noMember = name -> !members.contains(name);
    Optional<WorkerChanges> earlier = run.remembered(KEY).map(WorkerChanges::parse);
    try {
      Map<String, StoredNodes.Node> then = StoredNodes.read(snapshot, folder.get());
      Optional<WorkerChanges> now =
          replacing && seen.status().isPresent()
              ? ask(settings, snapshot, folder.get(), then)
              : Optional.empty();
      return new ApplicationHarm(
          now.map(all -> all.filter(noMember, noMember)).or(() -> earlier),
          then.entrySet().stream()
              .anyMatch(node -> !node.getValue().master() && noMember.test(node.getKey())));
    } catch (IOException e) {
      UnreadNotes.add("which Nodes the snapshot has", FailureText.of(e));
      return new ApplicationHarm(earlier, true);
    }
  }

  /** An etcd that was founded anew has another cluster's Nodes, or none. */
  private static Optional<WorkerChanges> ask(
      RestoreSettings settings,
      Snapshot snapshot,
      String folder,
      Map<String, StoredNodes.Node> then) {
    try {
      return NewerState.askIfNewer(
          settings,
          snapshot,
          client -> {
            WorkerChanges all =
                WorkerChanges.between(
                    folder, snapshot.contents().revision(), then, client.ownKeysBelow(folder));
            return all.filter(
                name ->
                    all.joined().size() > MOST_READ
                        || client.value(folder + name).filter(StoredNodes::isMaster).isEmpty(),
                name -> true);
          });
    } catch (EtcdCallException silent) {
      return Optional.empty();
    }
  }

  /**
   * Adds the warnings.
   *
   * @param curable whether the run will pause, and has a safety snapshot by then
   */
  void describe(boolean curable, Plan.Builder plan) {
    plan.warn(
        "Applications go back to the snapshot: newer pods stop at once, older versions start again, and CronJobs repeat their last run.");
    changed()
        .ifPresent(changed ->
            plan.warn(
                changed.describe()
                    + (curable
                        ? " The run pauses, and prints a command that corrects the Nodes."
                        : "")));
    if (isUnknown()) {
      plan.warn(
          "A worker that joined after the snapshot loses its Node, and stops all pods. The SDK cannot tell whether there is one.");
    }
  }

  Optional<WorkerChanges> changed() {
    return workers.filter(WorkerChanges::hasAny);
  }

  private boolean isUnknown() {
    return workers.isEmpty() && hadWorkers;
  }

  /** Keeps the names for a later attempt, which finds the old etcd stopped. */
  void keep(RunContext run) {
    workers.ifPresent(known -> run.once(KEY, known::toStored));
  }

  /** Leaves the tasks of a run that offers no command for the Nodes. */
  void leaveTasks(RunContext run) {
    changed().ifPresent(changed -> changed.leaveTasks(run));
    if (isUnknown()) {
      run.remainsFor(
          TaskSubject.CHANGED_WORKERS.name(),
          List.of(
              "Compare 'kubectl get nodes' with your machines, and delete the Nodes of those that are gone. Workers that joined after the snapshot are missing there. "
                  + WorkerChanges.REJOIN));
    }
  }
}
