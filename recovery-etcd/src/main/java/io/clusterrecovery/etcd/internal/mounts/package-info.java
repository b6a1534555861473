/** The mounts and links below etcd's data, and whether an operation can carry them along. */
@NullMarked
package io.clusterrecovery.etcd.internal.mounts;

import org.jspecify.annotations.NullMarked;
