/**
 * The diagnosis of a cluster. {@link io.clusterrecovery.etcd.internal.diagnosis.ClusterObserver}
 * looks at all hosts, and {@link io.clusterrecovery.etcd.internal.diagnosis.DiagnosisRules} is the
 * pure function from these looks to the advice.
 */
@NullMarked
package io.clusterrecovery.etcd.internal.diagnosis;

import org.jspecify.annotations.NullMarked;
