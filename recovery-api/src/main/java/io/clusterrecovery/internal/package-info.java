/** Time that a run has left. */
@NullMarked
package io.clusterrecovery.internal;

import org.jspecify.annotations.NullMarked;
