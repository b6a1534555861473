/**
 * The check whether a working cluster could be recovered, and its screens.
 *
 * <p>The forecasts ask the real planners, the verifier of backups, the preflight and the diagnosis,
 * and {@link CheckFindings} collects their refusals. So a new precondition belongs in its planner,
 * and not here. Rules of their own are only for what no plan asks, such as a route or a store of
 * backups that would be lost with a master, or a certificate that ends soon. {@code RestartTrial}
 * and {@code AccessReview}, in other modules, also serve the check alone.
 */
@NullMarked
package io.clusterrecovery.site.internal.check;

import org.jspecify.annotations.NullMarked;
