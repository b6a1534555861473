/** The remedy for a database that has reached etcd's quota. */
@NullMarked
package io.clusterrecovery.etcd.internal.space;

import org.jspecify.annotations.NullMarked;
