/**
 * The benchmark: the SDK against what people use otherwise.
 *
 * <p>{@code bin/bench} is its interface. What is public here may change in any release.
 */
@NullMarked
package io.clusterrecovery.bench;

import org.jspecify.annotations.NullMarked;
