/**
 * The format of a backup and of its signature file, as {@code docs/backup-format.md} describes it.
 */
@NullMarked
package io.clusterrecovery.backup.internal.archive;

import org.jspecify.annotations.NullMarked;
