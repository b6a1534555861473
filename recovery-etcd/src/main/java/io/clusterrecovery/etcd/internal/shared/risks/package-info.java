/**
 * What controllers would destroy after a restore has taken Kubernetes back in time, but not its
 * disks and machines. A restore and {@code recover extract --since} both ask {@link
 * io.clusterrecovery.etcd.internal.shared.risks.RiskRules}, so they agree.
 */
@NullMarked
package io.clusterrecovery.etcd.internal.shared.risks;

import org.jspecify.annotations.NullMarked;
