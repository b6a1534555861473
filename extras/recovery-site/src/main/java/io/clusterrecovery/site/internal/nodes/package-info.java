/**
 * The masters as Kubernetes nodes: what API servers, Nodes, webhooks and kubelets show, and the
 * parts that make a node of a host.
 *
 * <p>{@link WholeMaster} defines a whole master, both for the diagnosis and for the end of a
 * remedy. {@link KubeletLogin} refuses a new master whose kubelet serves another cluster.
 */
@NullMarked
package io.clusterrecovery.site.internal.nodes;

import org.jspecify.annotations.NullMarked;
