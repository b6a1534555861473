/** A model of hosts and their etcds. The simulated histories and the cluster in memory share it. */
@NullMarked
package io.clusterrecovery.testkit.memory.internal.etcd;

import org.jspecify.annotations.NullMarked;
