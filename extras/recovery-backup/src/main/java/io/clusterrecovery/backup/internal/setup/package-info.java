/**
 * Makes a master of an empty host from the files in a backup, so that the ordinary restore can
 * follow.
 */
@NullMarked
package io.clusterrecovery.backup.internal.setup;

import org.jspecify.annotations.NullMarked;
