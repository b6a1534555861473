/**
 * Makes a master of an empty host from the files in a backup, so that the ordinary restore can
 * follow.
 *
 * <p>{@link KubeadmFiles} gives a master's set-up from a backup or, through {@link SnapshotSetUp},
 * from a plain snapshot.
 */
@NullMarked
package io.clusterrecovery.backup.internal.setup;

import org.jspecify.annotations.NullMarked;
