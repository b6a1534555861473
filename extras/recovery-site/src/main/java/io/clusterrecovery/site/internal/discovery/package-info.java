/** The questions by which a host shows its installer and its files. */
@NullMarked
package io.clusterrecovery.site.internal.discovery;

import org.jspecify.annotations.NullMarked;
