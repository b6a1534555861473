/** Who votes, as a member's data tells it. */
@NullMarked
package io.clusterrecovery.etcd.internal.voters;

import org.jspecify.annotations.NullMarked;
