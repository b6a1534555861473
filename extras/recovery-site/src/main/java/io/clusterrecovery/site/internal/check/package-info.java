/** The findings of the check and of the diagnosis, and their forms as text and JSON. */
@NullMarked
package io.clusterrecovery.site.internal.check;

import org.jspecify.annotations.NullMarked;
