/**
 * Which hosts are this cluster's masters today, and so may be changed.
 *
 * <p>{@link ScopedCluster} is the way in. {@link MasterSearch} visits each named host, and each
 * host that it learns of: from member lists, backups, a snapshot, the endpoint, or the {@link
 * PeerTraces} of a lone master. {@link NamedHosts}, {@link ScopeRules} and {@link PresentMasters}
 * decide from these visits and each data's lineage, and {@link HintRules} words the hosts that are
 * left alone. A run stores its masters, and keeps them when it is resumed.
 *
 * <p>{@link OwnBackups} tells the cluster's backups from a copy's by their members.
 */
@NullMarked
package io.clusterrecovery.site.internal.scope;

import org.jspecify.annotations.NullMarked;
