/** The parts that every platform needs: a snapshot beside the data, data moved in and out. */
@NullMarked
package io.clusterrecovery.etcd.internal.platform;

import org.jspecify.annotations.NullMarked;
