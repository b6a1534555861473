/** The parts of the fakes in memory. */
@NullMarked
package io.clusterrecovery.testkit.internal.fakes;

import org.jspecify.annotations.NullMarked;
