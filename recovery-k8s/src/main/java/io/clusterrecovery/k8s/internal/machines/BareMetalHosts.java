package io.clusterrecovery.k8s.internal.machines;

import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.k8s.internal.api.ApiResource;
import io.clusterrecovery.k8s.internal.api.JsonDocument;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import io.clusterrecovery.k8s.internal.api.OptionalReads;
import io.clusterrecovery.k8s.internal.api.Pages;
import io.clusterrecovery.k8s.internal.api.PrintableText;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The BareMetalHosts that new Machines can get, as {@code chooseHost} in
 * pkg/cloud/baremetal/actuators/machine/actuator.go of openshift/cluster-api-provider-baremetal
 * judges them.
 *
 * @param hosts all of the cluster; none if it has other hosts, or if the client may not list them
 */
record BareMetalHosts(List<JsonObject> hosts) {
  private static final ApiResource HOSTS =
      new ApiResource("metal3.io", "v1alpha1", "baremetalhosts");

  /** A host in another state, such as "inspecting", becomes available by itself. */
  private static final Set<String> NOT_FREE =
      Set.of("unmanaged", "externally provisioned", "deleting");

  static BareMetalHosts of(KubeApi api, OptionalReads reads) {
    return new BareMetalHosts(
        HOSTS.isOn(api)
            ? reads
                .read(
                    "whether the new Machines will find BareMetalHosts",
                    () -> Pages.all(api, HOSTS.path()))
                .orElse(List.of())
            : List.of());
  }

  /** {@return why these Machines cannot be replaced} */
  Optional<Refusal> refusal(List<MachineAction> actions) {
    List<JsonObject> old =
        actions.stream()
            .flatMap(action -> action.old().stream())
            .filter(machine ->
                JsonDocument.has(machine, "metadata", "annotations", "metal3.io/BareMetalHost"))
            .toList();
    if (hosts.isEmpty() || old.isEmpty()) {
      return Optional.empty();
    }
    List<JsonObject> unused = hosts.stream().filter(host -> isUnused(host, old)).toList();
    long usable = unused.stream().filter(host -> obstacle(host, old).isEmpty()).count();
    if (usable >= old.size()) {
      return Optional.empty();
    }
    String obstacles =
        unused.stream()
            .flatMap(host ->
                obstacle(host, old)
                    .map(why -> " %s %s.".formatted(JsonDocument.name(host), why))
                    .stream())
            .collect(Collectors.joining());
    return Optional.of(
        new Refusal(
            Code.OPERATOR_STALLED,
            "The new Machines need %s BareMetalHosts, but only %s can be provisioned.%s"
                .formatted(
                    old.size(),
                    usable,
                    obstacles.isEmpty() ? "" : " " + PrintableText.text(obstacles)),
            "Add a BareMetalHost for each new master, without externallyProvisioned, until 'oc -n openshift-machine-api get bmh' lists enough as available. Then run the step again."));
  }

  /** The host of an old Machine is released when that Machine is deleted. */
  private static boolean isUnused(JsonObject host, List<JsonObject> old) {
    String consumer = JsonDocument.text(host, "spec", "consumerRef", "name");
    return !JsonDocument.has(host, "metadata", "deletionTimestamp")
        && (consumer.isEmpty() || old.stream().map(JsonDocument::name).anyMatch(consumer::equals));
  }

  private static Optional<String> obstacle(JsonObject host, List<JsonObject> machines) {
    String state = JsonDocument.text(host, "status", "provisioning", "state");
    String error = JsonDocument.text(host, "status", "errorMessage");
    if (JsonDocument.text(host, "spec", "externallyProvisioned").equals("true")) {
      return Optional.of("is externallyProvisioned");
    }
    if (!error.isEmpty() || NOT_FREE.contains(state)) {
      return Optional.of(error.isEmpty() ? "is " + state : "has an error: " + error);
    }
    return machines.stream().anyMatch(machine -> selects(machine, host))
        ? Optional.empty()
        : Optional.of("does not match the hostSelector");
  }

  /** Only {@code matchLabels} is compared, so a doubt never refuses. */
  private static boolean selects(JsonObject machine, JsonObject host) {
    JsonElement labels =
        JsonDocument.at(machine, "spec", "providerSpec", "value", "hostSelector", "matchLabels")
            .orElse(JsonNull.INSTANCE);
    return !(labels instanceof JsonObject wanted)
        || wanted.keySet().stream()
            .allMatch(key ->
                JsonDocument.text(wanted, key)
                    .equals(JsonDocument.text(host, "metadata", "labels", key)));
  }
}
