package io.clusterrecovery.k8s;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Printable;
import java.time.Instant;
import java.util.List;

/**
 * A control plane that works.
 *
 * @param serverVersion the API server's version
 * @param verifiedAt the time at which the wait ended, by the run's clock
 * @param nodes the requested nodes
 * @param controllerManager the holder of the controller manager's lease; "" if the wait did not
 *     include it
 */
public record Readiness(
    String serverVersion, Instant verifiedAt, List<ReadyNode> nodes, String controllerManager) {

  /** Checks for null, copies the list. */
  public Readiness {
    requireNonNull(serverVersion, "serverVersion");
    requireNonNull(verifiedAt, "verifiedAt");
    nodes = List.copyOf(nodes);
    requireNonNull(controllerManager, "controllerManager");
  }

  @Override
  public String toString() {
    StringBuilder text = new StringBuilder("API " + Printable.line(serverVersion) + " ready");
    if (!controllerManager.isEmpty()) {
      text.append("\n  controllers run by ").append(Printable.line(controllerManager));
    }
    nodes.forEach(node -> text.append("\n  ").append(node));
    return text.toString();
  }
}
