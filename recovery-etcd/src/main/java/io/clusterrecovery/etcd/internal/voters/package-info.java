/** The voters, as a member's data has them. */
@NullMarked
package io.clusterrecovery.etcd.internal.voters;

import org.jspecify.annotations.NullMarked;
