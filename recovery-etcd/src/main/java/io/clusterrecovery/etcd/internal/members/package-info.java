/** The members' answers, and the decision whether quorum is lost. */
@NullMarked
package io.clusterrecovery.etcd.internal.members;

import org.jspecify.annotations.NullMarked;
