package io.clusterrecovery.k8s;

import io.clusterrecovery.k8s.internal.api.ApiResource;
import io.clusterrecovery.k8s.internal.openshift.EtcdOperator;

/** The operators of OpenShift's control plane, in the order in which they are redeployed. */
public enum ControlPlaneOperator {
  /** Runs etcd. */
  ETCD("etcds", "etcd"),
  /** Runs the API server. */
  API_SERVER("kubeapiservers", "kube-apiserver"),
  /** Runs the controller manager. */
  CONTROLLER_MANAGER("kubecontrollermanagers", "kube-controller-manager"),
  /** Runs the scheduler. */
  SCHEDULER("kubeschedulers", "kube-scheduler");

  private final String plural;

  private final String clusterOperator;

  ControlPlaneOperator(String plural, String clusterOperator) {
    this.plural = plural;
    this.clusterOperator = clusterOperator;
  }

  String clusterOperator() {
    return clusterOperator;
  }

  ApiResource resource() {
    return new ApiResource(EtcdOperator.ETCDS.group(), EtcdOperator.ETCDS.version(), plural);
  }
}
