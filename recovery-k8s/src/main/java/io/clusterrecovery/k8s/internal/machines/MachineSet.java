package io.clusterrecovery.k8s.internal.machines;

import com.google.gson.JsonObject;
import io.clusterrecovery.k8s.internal.api.ApiResource;
import io.clusterrecovery.k8s.internal.api.JsonDocument;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import io.clusterrecovery.k8s.internal.api.PrintableText;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An active ControlPlaneMachineSet. Only an active one acts; see {@code machine/v1} of
 * openshift/api.
 */
record MachineSet(JsonObject document) {
  private static final ApiResource SETS =
      new ApiResource("machine.openshift.io", "v1", "controlplanemachinesets");

  static Optional<MachineSet> active(KubeApi api) {
    return SETS.list(api).stream()
        .filter(set -> JsonDocument.text(set, "spec", "state").equals("Active"))
        .findFirst()
        .map(MachineSet::new);
  }

  /**
   * {@return why it makes no Machines, in its own words} Its controller does nothing while it is
   * degraded, or while each round fails (pkg/controllers/controlplanemachineset of
   * openshift/cluster-control-plane-machine-set-operator).
   */
  Optional<String> obstacle() {
    return Stream.of("Error", "Degraded")
        .map(type -> JsonDocument.condition(document, type))
        .filter(condition -> JsonDocument.text(condition, "status").equals("True"))
        .map(condition ->
            PrintableText.text(
                JsonDocument.text(condition, "reason")
                    + ": "
                    + JsonDocument.text(condition, "message")))
        .findFirst();
  }
}
