/** Labs that kubeadm makes. */
@NullMarked
package io.clusterrecovery.testkit.internal.platform.kubeadm;

import org.jspecify.annotations.NullMarked;
