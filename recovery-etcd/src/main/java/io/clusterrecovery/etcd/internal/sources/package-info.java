/** The ranking of the sources of a restore, and the comparison of survivors by it. */
@NullMarked
package io.clusterrecovery.etcd.internal.sources;

import org.jspecify.annotations.NullMarked;
