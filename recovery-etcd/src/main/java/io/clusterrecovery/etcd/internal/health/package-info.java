/** How etcd is on one host: its supervisor, its log, its data and its certificates. */
@NullMarked
package io.clusterrecovery.etcd.internal.health;

import org.jspecify.annotations.NullMarked;
