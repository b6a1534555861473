/**
 * Ports of a host, reachable from this machine.
 *
 * <p>{@link CommandRelay} makes tunnels from a shell alone. With JSch, tunnels have logins of their
 * own, which {@link SpareSessions} keeps for the next tunnel.
 */
@NullMarked
package io.clusterrecovery.ssh.internal.tunnel;

import org.jspecify.annotations.NullMarked;
