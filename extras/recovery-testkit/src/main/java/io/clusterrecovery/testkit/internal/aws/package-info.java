/** The simulated AWS: Route 53 and load balancers, their limits and their faults. */
@NullMarked
package io.clusterrecovery.testkit.internal.aws;

import org.jspecify.annotations.NullMarked;
