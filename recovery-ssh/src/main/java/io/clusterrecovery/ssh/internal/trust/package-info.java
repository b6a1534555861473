/** Host keys: which are known, and which may be believed. */
@NullMarked
package io.clusterrecovery.ssh.internal.trust;

import org.jspecify.annotations.NullMarked;
