package io.clusterrecovery.k8s.internal.machines;

import com.google.gson.JsonObject;
import io.clusterrecovery.Master;
import io.clusterrecovery.Poll;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Wait;
import io.clusterrecovery.internal.shared.master.KubeletReports;
import io.clusterrecovery.k8s.Machine;
import io.clusterrecovery.k8s.internal.api.ApiCalls;
import io.clusterrecovery.k8s.internal.api.ApiFailure;
import io.clusterrecovery.k8s.internal.api.ApiResource;
import io.clusterrecovery.k8s.internal.api.Denials;
import io.clusterrecovery.k8s.internal.api.JsonDocument;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import io.clusterrecovery.k8s.internal.api.Reply;
import io.clusterrecovery.k8s.internal.nodes.LostNode;
import io.clusterrecovery.k8s.internal.openshift.MachineSettings;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Replaces the Machines of lost masters. */
final class ReplacementRun {
  private static final Duration PACE = Duration.ofSeconds(2);

  private final KubeApi api;
  private final ReplacementSettings settings;
  private final Instant restoredAt;
  private final RunContext run;
  private final ApiCalls calls;

  ReplacementRun(KubeApi api, ReplacementSettings settings, Instant restoredAt, RunContext run) {
    this.api = api;
    this.settings = settings;
    this.restoredAt = restoredAt;
    this.run = run;
    this.calls = new ApiCalls(api, run);
  }

  /** The key under which a run remembers the Machine that it makes in place of a lost one. */
  static String key(String master) {
    return "new-machine/" + master;
  }

  /**
   * A ControlPlaneMachineSet does nothing while any Machine names a Node that is gone ({@code
   * isMachineReady} in openshift/cluster-control-plane-machine-set-operator). So all lost Machines
   * are deleted before the wait. Without a set, one is replaced after the other.
   */
  List<Machine> all(List<MachineAction> actions, boolean managed) {
    if (actions.stream().anyMatch(action -> action.deletion().isPresent())) {
      awaitSurvivor();
    }
    int there = settings.lost().size() - actions.size();
    for (MachineAction action : actions) {
      replace(action);
      there++;
      if (!managed && there < settings.lost().size()) {
        await(there, false);
      }
    }
    return await(there, managed);
  }

  /** A client that may not read leases finds none, and cannot wait for one. */
  private void awaitSurvivor() {
    List<Optional<Instant>> first = calls.read("read the survivors' leases", this::readLeases);
    if (first.stream().allMatch(Optional::isPresent) && !first.isEmpty()) {
      List<String> names = settings.survivors().stream().map(Master::name).toList();
      KubeletReports reports = new KubeletReports(names, first, restoredAt, run);
      Denials.await(run, KubeletReports.WAIT, () -> reports.judge(readLeases()));
    }
  }

  private List<Optional<Instant>> readLeases() {
    return settings.survivors().stream()
        .map(master -> LostNode.readAsAllowed(api, master.name()).renewed())
        .toList();
  }

  /** The new one is remembered first: once the old one is gone, nothing else tells what it was. */
  private void replace(MachineAction action) {
    if (action.deletion().isPresent()) {
      run.confirm(List.of(action.deletion().get()));
      requireSilent(action.master().name());
    }
    action
        .fresh()
        .ifPresent(fresh -> run.once(key(action.master().name()), () -> fresh.toString()));
    action
        .deletion()
        .ifPresent(change ->
            run.change(
                change,
                () -> calls.read("delete the Machine", () -> delete(action.old().orElseThrow()))));
    if (action.fresh().isPresent()) {
      action.old().ifPresent(this::awaitGone);
      JsonObject fresh = action.fresh().get();
      run.change(
          action.creation().orElseThrow(),
          () -> calls.read("create the Machine", () -> create(fresh)));
    }
  }

  /** The host may have come back while the Machine before it was replaced. */
  private void requireSilent(String node) {
    if (calls
        .read("read the node " + node, () -> LostNode.readAsAllowed(api, node))
        .isAlive(restoredAt)) {
      Refusal alive = LostNode.refusal(node);
      throw run.failure(alive.code(), alive.found(), alive.next(), null);
    }
  }

  private Optional<Reply> delete(JsonObject machine) {
    JsonObject options = JsonDocument.deleteOnly(JsonDocument.uid(machine));
    return ApiFailure.unless(404, () -> api.delete(path(machine), options));
  }

  /** A repeated call may find what the first one, whose answer was lost, has made. */
  private Optional<Reply> create(JsonObject machine) {
    String path = path(machine);
    return ApiFailure.unless(
        409, () -> api.post(path.substring(0, path.lastIndexOf('/')), machine));
  }

  private void awaitGone(JsonObject machine) {
    Denials.await(
        run,
        Wait.named("the old Machine " + JsonDocument.name(machine) + " is gone", settings.limit())
            .every(PACE),
        () ->
            api.find(path(machine))
                .map(reply -> Poll.<Boolean>notYet(ReplacementWait.state(reply.body())))
                .orElseGet(() -> Poll.done(true)));
  }

  private List<Machine> await(int count, boolean managed) {
    MachineSettings wanted = new MachineSettings(restoredAt, count, false, settings.limit());
    return new ReplacementWait(api, wanted, managed, run).await();
  }

  private static String path(JsonObject machine) {
    return "/apis/%s/%s/namespaces/%s/%s/%s"
        .formatted(
            ApiResource.MACHINES.group(),
            ApiResource.MACHINES.version(),
            JsonDocument.namespace(machine),
            ApiResource.MACHINES.plural(),
            JsonDocument.name(machine));
  }
}
