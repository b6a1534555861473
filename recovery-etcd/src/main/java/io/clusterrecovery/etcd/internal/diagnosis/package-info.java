/**
 * The diagnosis of a cluster. {@link io.clusterrecovery.etcd.internal.diagnosis.ClusterObserver}
 * looks at all hosts, and {@link io.clusterrecovery.etcd.internal.diagnosis.DiagnosisRules} is the
 * pure function from these looks to the advice.
 *
 * <p>{@link MemberObserver} reads one host: supervisor, log, data and etcd's answers. {@link
 * MemberViews} finds members that disagree, and {@link MovedHosts} a changed address. {@link
 * CauseTraits} has the properties of each kind of cause. The advice with the least loss comes
 * first, and {@link AdviceTrial} asks the planners about the hosts that it would change.
 */
@NullMarked
package io.clusterrecovery.etcd.internal.diagnosis;

import org.jspecify.annotations.NullMarked;
