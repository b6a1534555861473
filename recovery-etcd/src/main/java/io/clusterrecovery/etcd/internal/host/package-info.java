/**
 * One host: its etcd, its files, its units and pods, its certificates. Begin with {@link
 * HostInventory}; the other readers of units, pods, processes and data are views of it.
 */
@NullMarked
package io.clusterrecovery.etcd.internal.host;

import org.jspecify.annotations.NullMarked;
