/** The steps and rules that the remedies add to the operations of the other modules. */
@NullMarked
package io.clusterrecovery.site.internal.remedy;

import org.jspecify.annotations.NullMarked;
