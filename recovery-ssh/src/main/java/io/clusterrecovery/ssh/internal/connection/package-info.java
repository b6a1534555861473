/** One connection to a host: made, kept alive, made again when it was lost. */
@NullMarked
package io.clusterrecovery.ssh.internal.connection;

import org.jspecify.annotations.NullMarked;
