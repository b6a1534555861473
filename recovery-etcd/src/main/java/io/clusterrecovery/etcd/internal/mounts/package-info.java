/** What is mounted or linked below etcd's data, and whether an operation can carry it along. */
@NullMarked
package io.clusterrecovery.etcd.internal.mounts;

import org.jspecify.annotations.NullMarked;
