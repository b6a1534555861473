/**
 * The ranking of the sources of a restore, and the comparison of survivors by it.
 *
 * <p>{@link DataSource#rank} is the one rule for which data restores most.
 */
@NullMarked
package io.clusterrecovery.etcd.internal.sources;

import org.jspecify.annotations.NullMarked;
