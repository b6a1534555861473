/** The programs that cache etcd's content on a host, and their restart. */
@NullMarked
package io.clusterrecovery.etcd.internal.caches;

import org.jspecify.annotations.NullMarked;
