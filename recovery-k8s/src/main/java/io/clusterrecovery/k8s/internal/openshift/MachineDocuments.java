package io.clusterrecovery.k8s.internal.openshift;

import com.google.gson.JsonObject;
import io.clusterrecovery.Master;
import io.clusterrecovery.internal.shared.net.DnsName;
import io.clusterrecovery.k8s.Machine;
import io.clusterrecovery.k8s.internal.api.ApiResource;
import io.clusterrecovery.k8s.internal.api.JsonDocument;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import io.clusterrecovery.k8s.internal.api.OptionalReads;
import io.clusterrecovery.k8s.internal.api.PrintableText;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the API's documents of Machines. */
public final class MachineDocuments {
  private static final String ROLE = "machine.openshift.io/cluster-api-machine-role";

  private static final int LONGEST_HOST_NAME = 63;

  /**
   * The types of addresses that a serving certificate may contain: {@code
   * authorizeServingCertWithMachine} in pkg/controller/csr_check.go of
   * openshift/cluster-machine-approver.
   */
  private static final List<String> TYPES =
      List.of("InternalIP", "ExternalIP", "InternalDNS", "ExternalDNS", "Hostname");

  private MachineDocuments() {}

  public static Machine read(JsonObject machine) {
    String registered = JsonDocument.text(machine, "status", "nodeRef", "name");
    String told = names(machine).stream().findFirst().map(MachineDocuments::hostName).orElse("");
    return new Machine(
        JsonDocument.namespace(machine),
        JsonDocument.name(machine),
        JsonDocument.created(machine),
        JsonDocument.text(machine, "status", "phase"),
        registered.isEmpty() ? told : registered,
        !registered.isEmpty(),
        JsonDocument.addresses(machine, "InternalIP").stream()
            .filter(Master::isIpAddress)
            .toList());
  }

  /** {@return its IP addresses and DNS names} */
  public static Stream<String> addresses(JsonObject machine) {
    return TYPES.stream().flatMap(type -> JsonDocument.addresses(machine, type).stream());
  }

  /** {@return the names that its node can have} */
  public static List<String> names(JsonObject machine) {
    return JsonDocument.addresses(machine, "InternalDNS").stream()
        .map(DnsName::normalized)
        .filter(name -> !name.isEmpty())
        .toList();
  }

  /**
   * A host with a longer name takes its first label: usr-local-bin-mco-hostname.yaml of
   * openshift/machine-config-operator.
   */
  private static String hostName(String name) {
    return name.length() > LONGEST_HOST_NAME ? name.replaceFirst("\\..*", "") : name;
  }

  /**
   * {@return the documents of the control plane's Machines; none if the cluster has no such API}
   */
  public static List<JsonObject> list(KubeApi api) {
    List<JsonObject> all = ApiResource.MACHINES.list(api);
    return all.stream().filter(machine -> ofControlPlane(machine).isPresent()).toList();
  }

  /**
   * {@return the names of the Machines whose nodes are gone} None if the client may not read nodes.
   */
  public static List<String> orphans(KubeApi api, List<JsonObject> machines, OptionalReads reads) {
    return machines.stream()
        .filter(machine -> !isDeleted(machine))
        .map(MachineDocuments::read)
        .filter(machine ->
            machine.registered()
                && reads
                    .read(
                        "whether the nodes of the Machines still exist",
                        () -> api.find("/api/v1/nodes/" + machine.node()).isEmpty())
                    .orElse(false))
        .map(machine -> PrintableText.text(machine.name()))
        .toList();
  }

  /** {@return the Machines that were created at that time or later, and are not being deleted} */
  public static List<JsonObject> createdSince(List<JsonObject> machines, Instant time) {
    return machines.stream()
        .filter(machine -> !isDeleted(machine) && !read(machine).created().isBefore(time))
        .toList();
  }

  public static boolean isDeleted(JsonObject machine) {
    return JsonDocument.has(machine, "metadata", "deletionTimestamp");
  }

  /** {@return the machine, if its labels say that it is of the control plane} */
  public static Optional<Machine> ofControlPlane(JsonObject machine) {
    boolean master = JsonDocument.text(machine, "metadata", "labels", ROLE).equals("master");
    return master ? Optional.of(read(machine)) : Optional.empty();
  }
}
