package io.clusterrecovery.k8s.internal.machines;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.clusterrecovery.Master;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.k8s.Machine;
import io.clusterrecovery.k8s.internal.api.ApiCalls;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import io.clusterrecovery.k8s.internal.api.OptionalReads;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Looks at the Machines, and plans what becomes of those of lost masters. */
public record ReplacementPlan(KubeApi api, ReplacementSettings settings) {
  public static final String OPERATION = "replace lost Machines";

  public Prepared<List<Machine>> prepared(RunContext run) {
    ApiCalls calls = new ApiCalls(api, run);
    Instant restoredAt = calls.earliestOnServer(settings.restoredAt());
    OptionalReads reads = new OptionalReads();
    MachineObservation observation =
        calls.read(
            "read the Machines", () -> MachineObservation.of(api, settings, restoredAt, reads));
    ReplacementRules rules =
        new ReplacementRules(settings, observation, restoredAt, master -> template(master, run));
    List<MachineAction> actions = rules.actions();
    Plan.Builder plan = Plan.of(OPERATION, api.address());
    plan.fact(
        "new Machines are made by",
        observation.managed() ? "the ControlPlaneMachineSet" : "this step, like the lost ones");
    rules.refusals().forEach(plan::refuse);
    if (!actions.isEmpty()) {
      calls
          .read("read the BareMetalHosts", () -> BareMetalHosts.of(api, reads))
          .refusal(actions)
          .ifPresent(plan::refuse);
    }
    for (MachineAction action : actions) {
      action.deletion().ifPresent(plan::change);
      action.creation().ifPresent(plan::change);
      action
          .zone()
          .map(zone ->
              "The successor of %s needs capacity in the zone %s."
                  .formatted(action.master().name(), zone))
          .ifPresent(plan::warn);
    }
    if (!actions.isEmpty()) {
      plan.warn("Deleting a Machine also deletes its host and the host's disks.");
      reads.warnings().forEach(plan::warn);
    }
    return new Prepared<>(
        plan.build(),
        own ->
            new ReplacementRun(api, settings, restoredAt, own.at("the Machine API"))
                .all(actions, observation.managed()));
  }

  private static Optional<JsonObject> template(Master master, RunContext run) {
    return run.remembered(ReplacementRun.key(master.name()))
        .map(text -> JsonParser.parseString(text).getAsJsonObject());
  }
}
