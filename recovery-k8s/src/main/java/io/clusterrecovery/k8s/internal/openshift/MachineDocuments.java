package io.clusterrecovery.k8s.internal.openshift;

import com.google.gson.JsonObject;
import io.clusterrecovery.k8s.Machine;
import io.clusterrecovery.k8s.internal.api.JsonDocument;
import io.clusterrecovery.k8s.internal.csr.DnsName;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Reads the API's documents of Machines. */
public final class MachineDocuments {
  private static final String ROLE = "machine.openshift.io/cluster-api-machine-role";

  private MachineDocuments() {}

  public static Machine read(JsonObject machine) {
    String registered = JsonDocument.text(machine, "status", "nodeRef", "name");
    List<String> names = JsonDocument.addresses(machine, "InternalDNS");
    String told = names.isEmpty() ? "" : DnsName.normalized(names.get(0));
    return new Machine(
        JsonDocument.namespace(machine),
        JsonDocument.name(machine),
        JsonDocument.time(machine, "metadata", "creationTimestamp").orElse(Instant.EPOCH),
        JsonDocument.text(machine, "status", "phase"),
        registered.isEmpty() ? told : registered,
        !registered.isEmpty(),
        JsonDocument.addresses(machine, "InternalIP"));
  }

  /** {@return the machine, if its labels say that it is of the control plane} */
  public static Optional<Machine> ofControlPlane(JsonObject machine) {
    boolean master = JsonDocument.text(machine, "metadata", "labels", ROLE).equals("master");
    return master ? Optional.of(read(machine)) : Optional.empty();
  }
}
