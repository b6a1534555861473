/**
 * The simulated AWS: Route 53 and load balancers, their limits and their faults.
 *
 * <p>What is public here is so for the other packages of this module; it may change in any release.
 */
@NullMarked
package io.clusterrecovery.testkit.internal.aws;

import org.jspecify.annotations.NullMarked;
