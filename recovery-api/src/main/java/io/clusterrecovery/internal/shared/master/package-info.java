/**
 * What several modules must know of a master's installation: kubeadm's files and checks, the
 * endpoint, and arbiters.
 *
 * <p>{@link MasterSetUp} is a master's set-up as one value, from a living host, a backup or a
 * snapshot. {@link KubeadmTraces} says whether a host needs kubeadm's whole join.
 */
@NullMarked
package io.clusterrecovery.internal.shared.master;

import org.jspecify.annotations.NullMarked;
