/**
 * Commands and scripts, on a host or on this machine.
 *
 * <p>Root commands of work that only reads run in {@link ReadShells}, which stay open.
 */
@NullMarked
package io.clusterrecovery.ssh.internal.shell;

import org.jspecify.annotations.NullMarked;
