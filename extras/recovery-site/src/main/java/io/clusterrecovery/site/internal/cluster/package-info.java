/**
 * A described cluster, and the connections to its hosts, etcd, API and AWS.
 *
 * <p>{@link Cluster} is the inside of a description. {@link ClusterConnections} makes each
 * connection at its first use, and {@link HostAccess} chooses the SSH settings. {@link
 * PlatformTraits} answers how a platform differs, so that no code asks which one it has.
 *
 * <p>A {@link Scope} is the result of a search: the hosts that a command may change, and the {@link
 * Hint}s beside them. A hint has no connection. If it has taken a master's address, a {@link
 * ReassignedHost} stands for that master, and refuses each command.
 */
@NullMarked
package io.clusterrecovery.site.internal.cluster;

import org.jspecify.annotations.NullMarked;
