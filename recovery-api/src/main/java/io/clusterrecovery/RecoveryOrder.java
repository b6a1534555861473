package io.clusterrecovery;

/** The order in which new masters join the cluster. */
public enum RecoveryOrder {
  /**
   * Certificates, nodes, DNS, load balancer, and etcd last: the order of OpenShift 4.1's runbook.
   * For platforms on which new API servers work before their hosts have an etcd member.
   */
  GROWTH_LAST,
  /**
   * etcd grows before the load balancer is corrected. For platforms on which a new API server uses
   * only the etcd member on its own host, and so works only after that member has joined.
   */
  GROWTH_BEFORE_BALANCER,
  /**
   * One master after the other joins etcd and then gets its certificates approved, as with {@code
   * kubeadm join}. Nodes and load balancer follow when all masters have joined.
   */
  ONE_BY_ONE,
  /**
   * Three chains at the same time: certificates, then nodes; DNS, then the growth of etcd; the load
   * balancer. For platforms on which new API servers work before their hosts have an etcd member,
   * and on which etcd members need no node. If the new masters are given, the wait for the API's
   * controllers runs at the same time, too.
   */
  SIDE_BY_SIDE
}
