/** Reads the causes of a failure, and turns it into a refusal. */
@NullMarked
package io.clusterrecovery.internal.shared.failure;

import org.jspecify.annotations.NullMarked;
