/**
 * Describes, checks, diagnoses and recovers a whole cluster.
 *
 * <p>Begin with a {@link io.clusterrecovery.site.ClusterDescription}, and give it to one of these:
 *
 * <ul>
 *   <li>{@link io.clusterrecovery.site.ClusterChecker} checks that a recovery would work.
 *   <li>{@link io.clusterrecovery.site.ClusterDiagnoser} says what is wrong, and advises a {@link
 *       io.clusterrecovery.site.Remedy}.
 *   <li>{@link io.clusterrecovery.site.ClusterRestore} recovers from lost quorum.
 *   <li>{@link io.clusterrecovery.site.MasterChange} replaces, adds or removes a master.
 *   <li>{@link io.clusterrecovery.site.ClusterOperations} sets up each of the five operations.
 * </ul>
 *
 * <p>{@link io.clusterrecovery.site.RecoverySite} puts a recovery together from your own hosts and
 * clients.
 *
 * <p>This package has only public types. Each unwraps a description or a site once, takes the
 * caller's settings, and composes the parts below {@code internal}.
 */
@NullMarked
package io.clusterrecovery.site;

import org.jspecify.annotations.NullMarked;
