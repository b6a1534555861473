/** The values of a site file, and the text of a new one. */
@NullMarked
package io.clusterrecovery.site.internal.sitefile;

import org.jspecify.annotations.NullMarked;
