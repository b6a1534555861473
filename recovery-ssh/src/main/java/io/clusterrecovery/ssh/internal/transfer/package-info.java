/** Files to and from a host. */
@NullMarked
package io.clusterrecovery.ssh.internal.transfer;

import org.jspecify.annotations.NullMarked;
