package io.clusterrecovery.etcd;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The Kubernetes objects in a database, in summary.
 *
 * @param identity the cluster that the database belongs to; empty if there is no namespace {@code
 *     kube-system}, or if it is encrypted
 * @param newest the newest time that an API server has written into the metadata of an object (when
 *     it was created, or a field of it changed): the database contains the cluster's changes up to
 *     this time, by the API server's clock. Times that others write, such as a lease's {@code
 *     renewTime}, do not count. Empty if no such time can be read
 * @param encryption how its encrypted objects, and its Secrets, are stored. The objects of
 *     OpenShift's other API servers, such as routes and OAuth tokens, are left out: their keys are
 *     Secrets in the same database
 */
public record KubernetesContents(
    Optional<ClusterIdentity> identity, Optional<Instant> newest, List<EncryptedBy> encryption) {

  /** Copies the list. */
  public KubernetesContents {
    encryption = List.copyOf(encryption);
  }
}
