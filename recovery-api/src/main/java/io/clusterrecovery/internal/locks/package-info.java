/** Locks on hosts, which keep two recoveries apart. */
@NullMarked
package io.clusterrecovery.internal.locks;

import org.jspecify.annotations.NullMarked;
