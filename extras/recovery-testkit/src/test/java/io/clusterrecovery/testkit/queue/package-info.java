/** Runs the test classes of all modules for {@code bin/test}, and says which took longest. */
@NullMarked
package io.clusterrecovery.testkit.queue;

import org.jspecify.annotations.NullMarked;
