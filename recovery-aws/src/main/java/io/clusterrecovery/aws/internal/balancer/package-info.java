/** Targets of load balancers: looked at, decided upon, moved, put back. */
@NullMarked
package io.clusterrecovery.aws.internal.balancer;

import org.jspecify.annotations.NullMarked;
