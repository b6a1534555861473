package io.clusterrecovery.k8s;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Printable;
import io.clusterrecovery.k8s.internal.api.PrintableText;
import java.time.Instant;
import java.util.List;

/**
 * A Machine of OpenShift, and its node.
 *
 * @param namespace its namespace
 * @param name its name
 * @param created the time of its creation, by the API server's clock
 * @param phase its phase, such as {@code Running}; "" if it has none
 * @param node the name of its node; before the node is registered, taken from the Machine's
 *     addresses; "" if it is not known yet
 * @param registered whether the node is registered
 * @param internalIps its InternalIP addresses; on bare metal, the node may have only some of them
 */
public record Machine(
    String namespace,
    String name,
    Instant created,
    String phase,
    String node,
    boolean registered,
    List<String> internalIps) {
  /** Checks for null, copies the list. */
  public Machine {
    requireNonNull(namespace, "namespace");
    requireNonNull(name, "name");
    requireNonNull(created, "created");
    requireNonNull(phase, "phase");
    requireNonNull(node, "node");
    internalIps = List.copyOf(internalIps);
  }

  @Override
  public String toString() {
    return Printable.line(
        "%s/%s %s, node %s%s, %s"
            .formatted(
                namespace,
                PrintableText.text(name),
                phase.isEmpty() ? "without a phase" : PrintableText.text(phase),
                node.isEmpty() ? "unknown" : PrintableText.text(node),
                registered ? "" : " (not registered yet)",
                internalIps.isEmpty() ? "no address" : String.join(" ", internalIps)));
  }
}
