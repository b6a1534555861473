/**
 * Finds a cluster from one of its hosts, for a person without a site file.
 *
 * <p>{@link ClusterDiscovery} writes the text of a site file from what that host and its peers
 * show. {@link SystemdType} is the platform of any other etcd in a unit. {@link ForeignPlatforms}
 * recognizes the distributions that the SDK does not restore, and {@link ClusterApiOwnership} the
 * masters that another controller owns.
 */
@NullMarked
package io.clusterrecovery.site.internal.discovery;

import org.jspecify.annotations.NullMarked;
