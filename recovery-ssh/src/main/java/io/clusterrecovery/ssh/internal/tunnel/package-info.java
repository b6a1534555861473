/** Ports of a host, reachable from this machine. */
@NullMarked
package io.clusterrecovery.ssh.internal.tunnel;

import org.jspecify.annotations.NullMarked;
