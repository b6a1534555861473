/** The journal of a run: written, locked, read again, copied to a host. */
@NullMarked
package io.clusterrecovery.internal.journal;

import org.jspecify.annotations.NullMarked;
