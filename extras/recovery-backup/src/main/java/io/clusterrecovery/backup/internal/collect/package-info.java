/** Reads from the masters what a backup holds, and finds out what it lacks. */
@NullMarked
package io.clusterrecovery.backup.internal.collect;

import org.jspecify.annotations.NullMarked;
