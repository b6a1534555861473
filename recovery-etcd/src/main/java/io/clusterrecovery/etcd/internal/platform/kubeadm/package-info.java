/**
 * New members by kubeadm.
 *
 * <p>{@link JoinModel} is the one join. It takes a master's set-up, such as the {@link
 * LivingSetUp}: {@link SetUpCopy} has the files, {@link JoinPatches} the manifests, and {@link
 * JoinDefaults} the settings. {@link AddressChange} changes the files of a moved host, directly
 * after its stop or fence.
 */
@NullMarked
package io.clusterrecovery.etcd.internal.platform.kubeadm;

import org.jspecify.annotations.NullMarked;
