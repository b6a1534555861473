/** A cluster in memory, on which the five operations run in unit tests. */
@NullMarked
package io.clusterrecovery.testkit.memory;

import org.jspecify.annotations.NullMarked;
