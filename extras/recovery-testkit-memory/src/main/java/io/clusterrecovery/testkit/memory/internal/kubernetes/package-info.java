/** An API server with certificate requests and nodes, in memory, and its kubelets. */
@NullMarked
package io.clusterrecovery.testkit.memory.internal.kubernetes;

import org.jspecify.annotations.NullMarked;
