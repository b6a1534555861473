/** What caches etcd's content on a host, and its restart. */
@NullMarked
package io.clusterrecovery.etcd.internal.caches;

import org.jspecify.annotations.NullMarked;
