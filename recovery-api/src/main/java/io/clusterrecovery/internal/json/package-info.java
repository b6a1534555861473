/** JSON, written and read without a library, so that none gets in the way of a caller's own. */
@NullMarked
package io.clusterrecovery.internal.json;

import org.jspecify.annotations.NullMarked;
