/** Ways to the API that a host opens: its kubeconfig, a tunnel. */
@NullMarked
package io.clusterrecovery.k8s.internal.access;

import org.jspecify.annotations.NullMarked;
