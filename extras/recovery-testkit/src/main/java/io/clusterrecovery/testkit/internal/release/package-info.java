/** The SDK's own releases and manual, for the tests that hold today's code to them. */
@NullMarked
package io.clusterrecovery.testkit.internal.release;

import org.jspecify.annotations.NullMarked;
