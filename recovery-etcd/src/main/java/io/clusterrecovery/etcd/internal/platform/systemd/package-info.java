/**
 * etcd in a unit of systemd.
 *
 * <p>{@link ClientPods} adds the fence of static pods, for a host whose API server is one.
 */
@NullMarked
package io.clusterrecovery.etcd.internal.platform.systemd;

import org.jspecify.annotations.NullMarked;
