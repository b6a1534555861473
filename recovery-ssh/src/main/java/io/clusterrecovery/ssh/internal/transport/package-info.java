/**
 * The settings of a host, and the transport that they choose.
 *
 * <p>Commands, jobs and transfers need only a {@code Shell}, and tunnels a {@code TunnelWay}. A
 * {@link Transport} gives both, by JSch or by the system's ssh.
 */
@NullMarked
package io.clusterrecovery.ssh.internal.transport;

import org.jspecify.annotations.NullMarked;
