/** The report of a run as a page, and what it is made of. */
@NullMarked
package io.clusterrecovery.internal.report;

import org.jspecify.annotations.NullMarked;
