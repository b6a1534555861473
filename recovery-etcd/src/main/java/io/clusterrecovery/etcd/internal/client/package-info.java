/** One endpoint of etcd, and how it is reached. */
@NullMarked
package io.clusterrecovery.etcd.internal.client;

import org.jspecify.annotations.NullMarked;
