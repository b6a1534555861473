package io.clusterrecovery.k8s.internal.ovn;

import io.clusterrecovery.k8s.internal.openshift.Release;

/**
 * The layout of OVN-Kubernetes in a release, by the documentation of that release: "Restoring to a
 * previous cluster state" in openshift/openshift-docs.
 *
 * @param controlPlane the label of its control plane's pods
 * @param databases the folder of its databases on a host
 * @param everyNode whether each node has databases, and not masters alone
 */
record OvnFacts(String controlPlane, String databases, boolean everyNode) {
  static final String NODE = "ovnkube-node";

  /** Since 4.14, each node is a zone with databases of its own. */
  private static final int ZONES = 14;

  static OvnFacts of(Release release) {
    return release.isBefore(ZONES)
        ? new OvnFacts("ovnkube-master", "/var/lib/ovn/etc", false)
        : new OvnFacts("ovnkube-control-plane", "/var/lib/ovn-ic/etc", true);
  }
}
