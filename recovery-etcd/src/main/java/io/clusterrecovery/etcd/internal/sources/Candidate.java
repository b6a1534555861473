package io.clusterrecovery.etcd.internal.sources;

import io.clusterrecovery.etcd.SurvivorState;
import io.clusterrecovery.etcd.internal.history.MemberHistory;
import java.util.Optional;

/**
 * One host in a comparison of survivors.
 *
 * @param history empty if the state is unknown
 * @param damage why only a copy of its database can be restored; empty for sound data
 * @param arbiter whether it only votes, so that nothing can be restored there
 */
public record Candidate(
    SurvivorState state,
    Optional<MemberHistory> history,
    Optional<String> damage,
    boolean arbiter) {
  static Candidate unknown(String name, String why) {
    return new Candidate(
        new SurvivorState.Unknown(name, why), Optional.empty(), Optional.empty(), false);
  }
}
