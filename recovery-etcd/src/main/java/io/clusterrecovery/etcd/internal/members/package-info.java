/**
 * Weighs several members: who is lost, whether quorum is, and whether another part of the old
 * cluster runs.
 *
 * <p>{@link QuorumObserver} asks each listed member, and {@link QuorumDecision} counts the voters.
 * {@link DirectObserver} tries a silent member from this machine, and {@link DirectRules} decides
 * whether the answer is that member's.
 *
 * <p>{@link PlaceObserver} asks all {@link Places} at which the old cluster may run. {@link
 * Places#judge} and the table in {@link Place.Kind} say whose answer counts. In the plan and at the
 * gate, {@link QuorumObserver} asks the listed members instead, because a member that the plan
 * fences may still run.
 */
@NullMarked
package io.clusterrecovery.etcd.internal.members;

import org.jspecify.annotations.NullMarked;
