/**
 * Hosts that are reached with the system's own ssh program, over one multiplexed connection each.
 */
@NullMarked
package io.clusterrecovery.ssh.internal.openssh;

import org.jspecify.annotations.NullMarked;
