/**
 * The drill: a whole recovery of a lab of real parts, checked by means other than the SDK.
 *
 * <p>{@code bin/drill} is its interface. What is public here is so for the benchmark; it may change
 * in any release.
 */
@NullMarked
package io.clusterrecovery.drill;

import org.jspecify.annotations.NullMarked;
