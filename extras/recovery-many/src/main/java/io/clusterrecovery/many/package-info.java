/** The program behind {@code bin/many}, and its worker over site files. No API. */
@NullMarked
package io.clusterrecovery.many;

import org.jspecify.annotations.NullMarked;
