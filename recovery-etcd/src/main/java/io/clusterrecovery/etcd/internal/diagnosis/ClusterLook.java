package io.clusterrecovery.etcd.internal.diagnosis;

import io.clusterrecovery.etcd.Cause;
import io.clusterrecovery.etcd.ClusterIdentity;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.etcd.internal.health.EtcdOperator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * All that a diagnosis goes by.
 *
 * @param causes those that belong to no member, such as on a host with only an API server
 * @param off the hosts that the caller vouches are off
 * @param renewable whether the SDK can renew the certificates
 * @param operator the operator that adds members, if the platform has one
 */
public record ClusterLook(
    List<MemberLook> members,
    List<Cause> causes,
    Set<String> off,
    Optional<Snapshot> snapshot,
    boolean renewable,
    Optional<EtcdOperator> operator) {

  /** {@return the UID of {@code kube-system} in a snapshot} */
  static Optional<String> identity(Snapshot snapshot) {
    return snapshot.contents().kubernetes().identity().map(ClusterIdentity::uid);
  }
}
