/** Writes the files of etcd byte by byte: databases, snapshots and logs. */
@NullMarked
package io.clusterrecovery.testkit.internal.etcdfiles;

import org.jspecify.annotations.NullMarked;
