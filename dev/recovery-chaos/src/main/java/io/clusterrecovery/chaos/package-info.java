/** The drill of many clusters: they are recovered on Temporal, and its parts are killed. */
@NullMarked
package io.clusterrecovery.chaos;

import org.jspecify.annotations.NullMarked;
