/** Nodes of the control plane, and what is awaited of them. */
@NullMarked
package io.clusterrecovery.k8s.internal.nodes;

import org.jspecify.annotations.NullMarked;
