/**
 * The helpers that all packages below need: failures in words, repeated calls, calls with a limit.
 */
@NullMarked
package io.clusterrecovery.ssh.internal;

import org.jspecify.annotations.NullMarked;
