/** The content of a database, and the differences between two. */
@NullMarked
package io.clusterrecovery.etcd.internal.snapshot;

import org.jspecify.annotations.NullMarked;
