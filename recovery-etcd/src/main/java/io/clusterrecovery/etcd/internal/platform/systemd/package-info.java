/** etcd in a unit of systemd. */
@NullMarked
package io.clusterrecovery.etcd.internal.platform.systemd;

import org.jspecify.annotations.NullMarked;
