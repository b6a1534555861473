/** What a database holds, and how two of them differ. */
@NullMarked
package io.clusterrecovery.etcd.internal.snapshot;

import org.jspecify.annotations.NullMarked;
