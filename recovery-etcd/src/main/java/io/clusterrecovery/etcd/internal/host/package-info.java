/**
 * One host: its etcd, its files, its units and pods, its certificates. Begin with {@link
 * HostInventory}; the other readers of units, pods, processes and data are views of it.
 *
 * <p>{@link HostInventory} reads a host's units, manifests, processes and data with one script, and
 * nothing caches it. Each command costs a distant operator a round trip, so a phase passes on what
 * it has read. {@code CommandBudgetIT} limits the commands of discovery, diagnosis, plan and run.
 * Logs, disks, tools and OpenShift's release files have readers of their own.
 */
@NullMarked
package io.clusterrecovery.etcd.internal.host;

import org.jspecify.annotations.NullMarked;
