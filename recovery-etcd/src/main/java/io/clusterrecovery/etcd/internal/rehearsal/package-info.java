/** A restore that is tried on a host without touching its etcd. */
@NullMarked
package io.clusterrecovery.etcd.internal.rehearsal;

import org.jspecify.annotations.NullMarked;
