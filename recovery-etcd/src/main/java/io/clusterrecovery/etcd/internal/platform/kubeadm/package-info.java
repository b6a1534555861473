/** New members by kubeadm. */
@NullMarked
package io.clusterrecovery.etcd.internal.platform.kubeadm;

import org.jspecify.annotations.NullMarked;
