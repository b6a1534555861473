/**
 * The steps of a whole recovery, which every restore and every change of masters shares.
 *
 * <p>{@link SiteAssembly} gives each host its part, and {@link Site} holds the result. {@link
 * SiteRecovery} chooses the steps, which {@link SiteChecks}, {@link SiteEtcd}, {@link
 * SiteApprovals}, {@link SiteWaits} and {@link SiteCleaning} build. {@link NewTargetPolicy} says
 * when clients may be sent to a new master. {@link WholeMasterProof} ends a run, and {@link
 * ClusterStanding} asks the cluster where it stands after a failure.
 *
 * <p>The order of the steps is not here, but in {@code Stage} of {@code recovery-api}.
 */
@NullMarked
package io.clusterrecovery.site.internal.recovery;

import org.jspecify.annotations.NullMarked;
