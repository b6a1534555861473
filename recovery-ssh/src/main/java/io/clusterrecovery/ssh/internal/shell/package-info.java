/** Commands and scripts, on a host or on this machine. */
@NullMarked
package io.clusterrecovery.ssh.internal.shell;

import org.jspecify.annotations.NullMarked;
