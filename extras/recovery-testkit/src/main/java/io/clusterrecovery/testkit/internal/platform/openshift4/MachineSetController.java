package io.clusterrecovery.testkit.internal.platform.openshift4;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.clusterrecovery.testkit.internal.lab.KubeApi;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Imitates the controller of the ControlPlaneMachineSet, with the strategy RollingUpdate. It
 * follows pkg/controllers/controlplanemachineset (controller.go, updates.go, status.go) and
 * pkg/machineproviders/providers/openshift/machine/v1beta1/provider.go of
 * github.com/openshift/cluster-control-plane-machine-set-operator at d17bf3a1.
 */
final class MachineSetController {
  static final String SETS =
      "/apis/machine.openshift.io/v1/namespaces/openshift-machine-api/controlplanemachinesets";
  private static final int MAX_CONTINUOUS_ERRORS = 15;

  private int errors;
  private int made;

  static String active(int replicas) {
    return """
    {"apiVersion": "machine.openshift.io/v1", "kind": "ControlPlaneMachineSet",
     "metadata": {"name": "cluster"},
     "spec": {"state": "Active", "replicas": %d, "strategy": {"type": "RollingUpdate"}}}
    """
        .formatted(replicas);
  }

  /**
   * One round.
   *
   * @param nodes the names of the masters' nodes
   */
  void reconcile(KubeApi api, List<LabMachine> machines, Set<String> nodes) {
    JsonNode set = api.get(SETS).at("/items/0");
    if (!set.at("/spec/state").asText().equals("Active")) {
      return;
    }
    List<String> named = machines.stream().flatMap(machine -> machine.node().stream()).toList();
    Optional<String> gone = named.stream().filter(node -> !nodes.contains(node)).findFirst();
    long unmanaged = nodes.stream().filter(node -> !named.contains(node)).count();
    errors = gone.isPresent() ? errors + 1 : 0;
    ArrayNode conditions = JsonNodeFactory.instance.arrayNode();
    if (errors >= MAX_CONTINUOUS_ERRORS) {
      add(
          conditions,
          "Error",
          "ContinuousErrors",
          "failed to get Node \"%s\"".formatted(gone.orElseThrow()));
    } else if (gone.isEmpty() && unmanaged > 0) {
      add(
          conditions,
          "Degraded",
          "UnmanagedNodes",
          "Found %d unmanaged node(s)".formatted(unmanaged));
    } else if (gone.isEmpty()) {
      replace(api, machines, set.at("/spec/replicas").asInt());
    }
    if (!conditions.equals(set.at("/status/conditions"))) {
      api.patch(
          SETS + "/cluster/status", "{\"status\": {\"conditions\": %s}}".formatted(conditions));
    }
  }

  /** Makes a Machine for each index that has none that stays, with a surge of one. */
  private void replace(KubeApi api, List<LabMachine> machines, int replicas) {
    Set<Integer> indexes = new TreeSet<>(machines.stream().map(LabMachine::index).toList());
    for (int index = 0; indexes.size() < replicas; index++) {
      indexes.add(index);
    }
    machines.stream()
        .filter(machine -> !machine.isDeleted())
        .map(LabMachine::index)
        .forEach(indexes::remove);
    int surge = machines.size() - replicas;
    for (int index : indexes) {
      if (surge < 1) {
        LabMachine.create(api, "lab-master-new%d-%d".formatted(++made, index), Optional.empty());
        surge++;
      }
    }
  }

  private static void add(ArrayNode conditions, String type, String reason, String message) {
    conditions
        .addObject()
        .put("type", type)
        .put("status", "True")
        .put("reason", reason)
        .put("message", message);
  }
}
