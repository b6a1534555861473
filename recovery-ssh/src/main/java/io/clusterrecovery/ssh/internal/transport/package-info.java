/** The settings of a host, and the transport that they choose. */
@NullMarked
package io.clusterrecovery.ssh.internal.transport;

import org.jspecify.annotations.NullMarked;
