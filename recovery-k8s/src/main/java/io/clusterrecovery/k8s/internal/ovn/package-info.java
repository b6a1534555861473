/** OVN-Kubernetes after a restore. */
@NullMarked
package io.clusterrecovery.k8s.internal.ovn;

import org.jspecify.annotations.NullMarked;
