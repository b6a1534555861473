package io.clusterrecovery.k8s.internal.machines;

import com.google.gson.JsonObject;
import io.clusterrecovery.Change;
import io.clusterrecovery.Master;
import io.clusterrecovery.k8s.internal.api.JsonDocument;
import io.clusterrecovery.k8s.internal.api.PrintableText;
import io.clusterrecovery.k8s.internal.openshift.MachineDocuments;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The replacement of one lost master's Machine.
 *
 * @param old the Machine that is deleted; empty if it is gone
 * @param fresh the Machine that is created; empty if a ControlPlaneMachineSet makes it
 */
record MachineAction(Master master, Optional<JsonObject> old, Optional<JsonObject> fresh) {

  /** {@return the deletion, unless it has begun} */
  Optional<Change> deletion() {
    return old.filter(machine -> !MachineDocuments.isDeleted(machine))
        .map(machine ->
            Change.of(
                    "delete-machine/" + master.name(),
                    "delete the lost master's Machine " + JsonDocument.name(machine),
                    JsonDocument.name(machine),
                    master.toString(),
                    fresh.isPresent() ? "gone" : "replaced by the ControlPlaneMachineSet")
                .withoutUndo());
  }

  /**
   * {@return the zone of the successor} A set also keeps the zone of each index. The fields are
   * those of AWS, and of Azure and GCP, in machine/v1beta1 of openshift/api.
   */
  Optional<String> zone() {
    return fresh.or(() -> old).stream()
        .flatMap(machine ->
            Stream.of(
                JsonDocument.text(
                    machine, "spec", "providerSpec", "value", "placement", "availabilityZone"),
                JsonDocument.text(machine, "spec", "providerSpec", "value", "zone")))
        .filter(zone -> !zone.isEmpty())
        .findFirst()
        .map(PrintableText::text);
  }

  Optional<Change> creation() {
    return fresh.map(machine ->
        Change.of(
            "create-machine/" + master.name(),
            "create the new Machine " + JsonDocument.name(machine),
            JsonDocument.name(machine),
            "missing",
            "like " + old.map(JsonDocument::name).orElse("that of " + master.name())));
  }
}
