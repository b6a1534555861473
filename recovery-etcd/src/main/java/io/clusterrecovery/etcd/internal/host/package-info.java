/** One host: its etcd, its files, its units and pods, its certificates. */
@NullMarked
package io.clusterrecovery.etcd.internal.host;

import org.jspecify.annotations.NullMarked;
