package io.clusterrecovery.etcd.internal.restore;

import io.clusterrecovery.etcd.internal.memberdata.SurvivorData;
import io.clusterrecovery.etcd.internal.members.QuorumObservation;

/**
 * All that the plan of a restore goes by.
 *
 * @param seen the members, of which those with damaged data count as down
 * @param own the survivor's data
 * @param data the data on all hosts
 */
record RestoreObservation(
    RestoreSource source,
    QuorumObservation seen,
    SurvivorData own,
    MemberData data,
    SurvivorComparison comparison,
    RestoreHistories histories,
    RestoreProof proof,
    OlderStateRisks risks) {

  /** An etcd that something else uses has no controllers. */
  static boolean isKubernetes(RestoreSource source, SurvivorData own) {
    return own.identity().isPresent()
        || (source instanceof RestoreSource.FromSnapshot from
            && !from.inspected().clusters().isEmpty());
  }
}
