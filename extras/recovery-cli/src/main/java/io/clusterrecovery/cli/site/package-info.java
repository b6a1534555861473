/** Site files: what {@code recover} is told of a cluster. */
@NullMarked
package io.clusterrecovery.cli.site;

import org.jspecify.annotations.NullMarked;
