package io.clusterrecovery.testkit.internal.platform.openshift4;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterrecovery.testkit.LabHost;
import io.clusterrecovery.testkit.internal.lab.KubeApi;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A master's Machine, as the API has it. */
record LabMachine(JsonNode document) {
  static final String MACHINES =
      "/apis/machine.openshift.io/v1beta1/namespaces/openshift-machine-api/machines";
  private static final String PROVIDER = "lab:///";

  private static final String NEW =
      """
      {"apiVersion": "machine.openshift.io/v1beta1", "kind": "Machine",
       "metadata": {"name": "%s", "finalizers": ["machine.machine.openshift.io"],
        "labels": {"machine.openshift.io/cluster-api-machine-role": "master"}},
       "spec": {%s}}
      """;

  /**
   * The awkward parts of two providers. On bare metal, each card has an entry, also a card without
   * an address, and the provisioning network's may come first: {@code nodeAddresses} in
   * pkg/cloud/baremetal/actuators/machine/actuator.go of
   * github.com/openshift/cluster-api-provider-baremetal at 1ede6c3f. On GCP, the first name may be
   * too long for the node: pkg/cloud/gcp/actuators/machine/reconciler.go of
   * github.com/openshift/machine-api-provider-gcp at b2f858ba.
   */
  private static final String ADDRESSES =
      """
      {"status": {"phase": "Provisioned", "addresses": [
       {"type": "InternalIP", "address": ""},
       {"type": "InternalIP", "address": "198.51.100.%4$s"},
       {"type": "InternalIP", "address": "%2$s"},
       {"type": "InternalIP", "address": "%3$s"},
       {"type": "InternalDNS",
        "address": "%1$s.a-zone-of-the-lab.c.a-project-with-a-long-name.lab.test"},
       {"type": "InternalDNS", "address": "%1$s"}]}}
      """;

  static List<LabMachine> all(KubeApi api) {
    List<LabMachine> all = new ArrayList<>();
    api.get(MACHINES).path("items").forEach(item -> all.add(new LabMachine(item)));
    return all;
  }

  /** Creates a Machine; without a host, the machine controller makes one. */
  static void create(KubeApi api, String name, Optional<LabHost> host) {
    api.create(MACHINES, NEW.formatted(name, host.map(LabMachine::providerId).orElse("")));
  }

  static void provisioned(KubeApi api, String name, LabHost host) {
    String address = host.address();
    api.patch(MACHINES + "/" + name, "{\"spec\": {%s}}".formatted(providerId(host)));
    api.patch(
        MACHINES + "/" + name + "/status",
        ADDRESSES.formatted(
            host.name(),
            address,
            OpenShift4Platform.secondAddress(address),
            address.substring(address.lastIndexOf('.') + 1)));
  }

  static void link(KubeApi api, String name, String node) {
    api.patch(
        MACHINES + "/" + name + "/status",
        "{\"status\": {\"phase\": \"Running\", \"nodeRef\": {\"name\": \"%s\"}}}".formatted(node));
  }

  private static String providerId(LabHost host) {
    return "\"providerID\": \"%s%s\"".formatted(PROVIDER, host.name());
  }

  String name() {
    return document.at("/metadata/name").asText();
  }

  String path() {
    return MACHINES + "/" + name();
  }

  /** {@return the number at the end of its name} */
  int index() {
    return Integer.parseInt(name().substring(name().lastIndexOf('-') + 1));
  }

  /** {@return the name of its host} */
  Optional<String> host() {
    return text("/spec/providerID").map(id -> id.substring(PROVIDER.length()));
  }

  Optional<String> node() {
    return text("/status/nodeRef/name");
  }

  String phase() {
    return text("/status/phase").orElse("");
  }

  boolean isDeleted() {
    return text("/metadata/deletionTimestamp").isPresent();
  }

  boolean hasHook() {
    return !document.at("/spec/lifecycleHooks/preDrain").isEmpty();
  }

  private Optional<String> text(String pointer) {
    return Optional.of(document.at(pointer).asText()).filter(text -> !text.isEmpty());
  }
}
