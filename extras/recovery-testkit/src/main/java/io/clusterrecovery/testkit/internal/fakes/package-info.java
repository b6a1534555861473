/** What fakes in memory consist of. */
@NullMarked
package io.clusterrecovery.testkit.internal.fakes;

import org.jspecify.annotations.NullMarked;
