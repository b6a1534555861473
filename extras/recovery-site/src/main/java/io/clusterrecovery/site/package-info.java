/**
 * A whole recovery from a description of the site: {@link io.clusterrecovery.site.RecoverySite}
 * puts the operations of the other modules together.
 */
@NullMarked
package io.clusterrecovery.site;

import org.jspecify.annotations.NullMarked;
