/**
 * The chain of proof on one host. {@code HostWalk} takes each {@code Component} of a {@code
 * HostSurvey} through {@code StageRules}. Only for a part without proof does it read {@code
 * RecentRuns}, and let {@code SettingsTrial} try files, addresses and certificates. {@code
 * ComponentWatch} gives a wait the same verdict. {@code StartTrial} compares the {@code NextStart}
 * of etcd with its host and its running process.
 *
 * <p>{@link Differences} compares the masters. {@link StartTrial} tells both the check and a
 * restore whether etcd would start.
 */
@NullMarked
package io.clusterrecovery.etcd.internal.components;

import org.jspecify.annotations.NullMarked;
