/**
 * The parts that every platform needs: a snapshot beside the data, data moved in and out.
 *
 * <p>{@link StandardMethod} has restore, undo, fence and rejoin, with the checks that all platforms
 * need. {@link RestoreSequence} is the order of a restore: stage, gate, stop, replace the data,
 * start. A plan and its run come from the same {@link Actions}. An {@link EtcdRuntime} only knows
 * how to stop, start and fence etcd: under systemd, in static pods, or in memory. A further
 * platform implements it, in a package of its own.
 *
 * <p>{@link SnapshotStaging} and {@link OwnDataStaging} make the new data beside the old. {@link
 * OldMemberGuard} gives it the old cluster's id, and in a {@link DataTrial} an {@link IsolatedEtcd}
 * opens it before the swap. {@link OwnDataRules} says what a host can do of that.
 *
 * <p>Each change reads the locks and looks at the other members, with two exceptions that save
 * round trips. A change of {@link Actions#of} is made by commands that carry the lock's proof. A
 * sequence {@code withOwnCheck} looks at the other members once, before its start.
 */
@NullMarked
package io.clusterrecovery.etcd.internal.platform;

import org.jspecify.annotations.NullMarked;
