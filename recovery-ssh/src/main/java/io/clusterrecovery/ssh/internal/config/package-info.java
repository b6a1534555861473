/** Reads the files of OpenSSH's client configuration. */
@NullMarked
package io.clusterrecovery.ssh.internal.config;

import org.jspecify.annotations.NullMarked;
