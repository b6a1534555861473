/** What the members say, and whether quorum is lost. */
@NullMarked
package io.clusterrecovery.etcd.internal.members;

import org.jspecify.annotations.NullMarked;
