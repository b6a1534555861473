package io.clusterrecovery.etcd.internal.sources;

import io.clusterrecovery.etcd.internal.history.MemberHistory;
import io.clusterrecovery.etcd.internal.storage.LogPosition;
import java.util.Optional;

/**
 * One host in a comparison of survivors.
 *
 * @param history empty if the state is unknown
 * @param damage why only a copy of its database can be restored; empty for sound data
 * @param arbiter whether it only votes, so that nothing can be restored there
 * @param last the end of its log; read only of sound data without quorum
 */
public record Candidate(
    SurvivorState state,
    Optional<MemberHistory> history,
    Optional<String> damage,
    boolean arbiter,
    Optional<LogPosition> last) {
  /** A candidate whose log was not read. */
  public Candidate(
      SurvivorState state,
      Optional<MemberHistory> history,
      Optional<String> damage,
      boolean arbiter) {
    this(state, history, damage, arbiter, Optional.empty());
  }

  static Candidate unknown(String name, String why) {
    return new Candidate(
        new SurvivorState.Unknown(name, why), Optional.empty(), Optional.empty(), false);
  }
}
