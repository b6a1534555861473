package io.clusterrecovery.k8s.internal.csr;

import java.time.Instant;
import java.util.Optional;

/**
 * An object of the cluster that goes by the name of an expected node: its Node, or a Machine.
 *
 * @param what its kind, and its name where that may differ
 * @param created by the API server's clock
 * @param living present for a Node whose kubelet reports
 */
record OldObject(String what, Instant created, Optional<LivingNode> living) {

  static final String NODE = "Node object";

  OldObject(String what, Instant created) {
    this(what, created, Optional.empty());
  }

  boolean isNode() {
    return what.equals(NODE);
  }

  @Override
  public String toString() {
    return what + " of " + created;
  }
}
