package io.clusterrecovery.etcd.internal.ranking;

import io.clusterrecovery.Printable;
import io.clusterrecovery.etcd.Advice;
import io.clusterrecovery.etcd.Cause;
import io.clusterrecovery.etcd.MemberHealth;
import io.clusterrecovery.etcd.Situation;
import io.clusterrecovery.etcd.Snapshot;
import java.util.List;
import java.util.Optional;

/**
 * The faults of an etcd cluster, and the ways out.
 *
 * @param summary the situation in a sentence or a few
 * @param members one entry for each host
 * @param causes the causes that no restore cures
 * @param advice each known cure, and the remedies, in the order in which to take them; of
 *     alternatives, the one that loses least comes first. Empty if nothing is wrong
 * @param snapshot the snapshot that was given, as it was inspected; an unpacked copy is gone by now
 */
public record EtcdDiagnosis(
    Situation situation,
    String summary,
    List<MemberHealth> members,
    List<Cause> causes,
    List<Advice> advice,
    Optional<Snapshot> snapshot) {

  /** Copies the lists. */
  public EtcdDiagnosis {
    members = List.copyOf(members);
    causes = List.copyOf(causes);
    advice = List.copyOf(advice);
  }

  @Override
  public String toString() {
    return Printable.line(summary);
  }
}
