/**
 * The Kubernetes side of a recovery: approves the certificate requests of new control plane hosts,
 * waits for the API and the nodes, and cleans up after a restore.
 *
 * <p>Entry points: {@link io.clusterrecovery.k8s.CsrApprover}, {@link
 * io.clusterrecovery.k8s.ControlPlane} and {@link io.clusterrecovery.k8s.ClusterCleaner}. {@link
 * io.clusterrecovery.k8s.KubeAccess} makes their client.
 */
@NullMarked
package io.clusterrecovery.k8s;

import org.jspecify.annotations.NullMarked;
