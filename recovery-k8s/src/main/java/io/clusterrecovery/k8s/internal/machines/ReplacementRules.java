package io.clusterrecovery.k8s.internal.machines;

import com.google.gson.JsonObject;
import io.clusterrecovery.Code;
import io.clusterrecovery.Master;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.k8s.internal.api.JsonDocument;
import io.clusterrecovery.k8s.internal.nodes.LostNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Decides which Machines are replaced: a pure function of what is there.
 *
 * @param restoredAt by the API server's clock
 * @param templates gives the new Machine that an interrupted run was about to make for a master
 */
record ReplacementRules(
    ReplacementSettings settings,
    MachineObservation observation,
    Instant restoredAt,
    Function<Master, Optional<JsonObject>> templates) {

  List<MachineAction> actions() {
    List<MachineAction> actions = new ArrayList<>();
    List<String> taken = new ArrayList<>(observation.names());
    for (Master master : settings.lost()) {
      action(master, taken)
          .ifPresent(action -> {
            action.fresh().map(JsonDocument::name).ifPresent(taken::add);
            actions.add(action);
          });
    }
    return actions;
  }

  private Optional<MachineAction> action(Master master, List<String> taken) {
    Optional<JsonObject> old = observation.old(master, restoredAt);
    if (observation.managed()) {
      return old.map(machine -> new MachineAction(master, old, Optional.empty()));
    }
    Optional<JsonObject> fresh =
        templates
            .apply(master)
            .or(() ->
                old.map(machine ->
                    MachineTemplate.of(machine, MachineTemplate.nextName(machine, taken))));
    return fresh
        .filter(machine -> !observation.names().contains(JsonDocument.name(machine)))
        .map(machine -> new MachineAction(master, old, fresh));
  }

  List<Refusal> refusals() {
    List<Refusal> refusals = new ArrayList<>();
    List<MachineAction> actions = actions();
    for (MachineAction action : actions) {
      // Once the Machine is being deleted, a node of that name may be a new one.
      if (action.deletion().isPresent() && observation.alive().contains(action.master().name())) {
        refusals.add(LostNode.refusal(action.master().name()));
      }
      action.old().flatMap(this::survivor).ifPresent(refusals::add);
    }
    blocking(actions).ifPresent(refusals::add);
    int coming = actions.size() + observation.fresh(restoredAt).size();
    if (refusals.isEmpty() && coming < settings.lost().size() && !observation.managed()) {
      refusals.add(
          new Refusal(
              Code.VERIFICATION_FAILED,
              "There are %s lost masters, but only %s of them have a Machine or a new one."
                  .formatted(settings.lost().size(), coming),
              "Make the other masters as they were made at first, and give all new masters by"
                  + " name."));
    }
    return refusals;
  }

  private Optional<Refusal> blocking(List<MachineAction> actions) {
    List<String> others = new ArrayList<>(observation.orphans());
    actions.forEach(action -> action.old().map(JsonDocument::name).ifPresent(others::remove));
    return actions.isEmpty() || others.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Refusal(
                Code.OPERATOR_STALLED,
                "The ControlPlaneMachineSet makes no Machine while another one names a node that is gone: %s."
                    .formatted(String.join(", ", others)),
                "If that master is lost too, name it as lost. If it has been replaced already, delete its Machine with its host: oc -n openshift-machine-api delete machine "
                    + String.join(" ", others)));
  }

  private Optional<Refusal> survivor(JsonObject machine) {
    return settings.survivors().stream()
        .filter(master -> MachineObservation.isOf(machine, master))
        .findFirst()
        .map(master ->
            new Refusal(
                Code.MEMBER_MISMATCH,
                "The Machine %s belongs to the survivor %s."
                    .formatted(JsonDocument.name(machine), master),
                "Check the names and addresses of the lost masters."));
  }
}
