package io.clusterrecovery.k8s.internal.machines;

import com.google.gson.JsonObject;
import io.clusterrecovery.Poll;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Wait;
import io.clusterrecovery.k8s.Machine;
import io.clusterrecovery.k8s.internal.api.ApiCalls;
import io.clusterrecovery.k8s.internal.api.ApiFailure;
import io.clusterrecovery.k8s.internal.api.ApiResource;
import io.clusterrecovery.k8s.internal.api.Denials;
import io.clusterrecovery.k8s.internal.api.JsonDocument;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import io.clusterrecovery.k8s.internal.nodes.LostNode;
import io.clusterrecovery.k8s.internal.openshift.MachineSettings;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Replaces one Machine after the other. */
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

  List<Machine> all(List<MachineAction> actions) {
    int there = settings.lost().size() - actions.size();
    for (MachineAction action : actions) {
      replace(action);
      there++;
      await(there);
    }
    return actions.isEmpty() ? await(settings.lost().size()) : await(there);
  }

  /** The new one is remembered first: once the old one is gone, nothing else tells what it was. */
  private void replace(MachineAction action) {
    if (action.deletion().isPresent()) {
      requireSilent(action.master().name());
    }
    action
        .fresh()
        .ifPresent(fresh -> run.once(key(action.master().name()), () -> fresh.toString()));
    action
        .deletion()
        .ifPresent(
            change ->
                run.change(
                    change,
                    () ->
                        calls.read(
                            "delete the Machine", () -> delete(action.old().orElseThrow()))));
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

  private boolean delete(JsonObject machine) {
    JsonObject options = JsonDocument.deleteOnly(JsonDocument.uid(machine));
    return unless(404, () -> api.delete(path(machine), options));
  }

  /** A repeated call may find what the first one, whose answer was lost, has made. */
  private boolean create(JsonObject machine) {
    String path = path(machine);
    return unless(409, () -> api.post(path.substring(0, path.lastIndexOf('/')), machine));
  }

  private static boolean unless(int status, Runnable call) {
    try {
      call.run();
      return true;
    } catch (ApiFailure e) {
      if (e.status() == status) {
        return false;
      }
      throw e;
    }
  }

  private void awaitGone(JsonObject machine) {
    Denials denials = new Denials(run.clock());
    run.await(
        Wait.named("the old Machine " + MachineAction.name(machine) + " is gone", settings.limit())
            .every(PACE),
        () ->
            denials.around(
                () ->
                    api.find(path(machine))
                        .map(reply -> Poll.<Boolean>notYet(shown(reply.body())))
                        .orElseGet(() -> Poll.done(true))));
  }

  /** {@return what keeps it, as far as it tells} */
  static String shown(JsonObject machine) {
    String hooks =
        JsonDocument.objects(machine, "spec", "lifecycleHooks", "preDrain").stream()
            .map(hook -> JsonDocument.text(hook, "owner"))
            .collect(Collectors.joining(", "));
    String phase = JsonDocument.text(machine, "status", "phase");
    return "its phase is %s%s"
        .formatted(
            phase.isEmpty() ? "unknown" : phase, hooks.isEmpty() ? "" : "; it is held by " + hooks);
  }

  private List<Machine> await(int count) {
    MachineSettings wanted = new MachineSettings(restoredAt, count, false, settings.limit());
    Denials denials = new Denials(run.clock());
    return run.await(
        Wait.named(wanted.shown(), settings.limit()).every(PACE),
        () ->
            denials.around(
                () ->
                    wanted.judge(
                        new MachineObservation(MachineObservation.machines(api), false, Set.of())
                            .fresh(restoredAt),
                        restoredAt)));
  }

  private static String path(JsonObject machine) {
    return "/apis/%s/%s/namespaces/%s/%s/%s"
        .formatted(
            ApiResource.MACHINES.group(),
            ApiResource.MACHINES.version(),
            JsonDocument.namespace(machine),
            ApiResource.MACHINES.plural(),
            MachineAction.name(machine));
  }
}
