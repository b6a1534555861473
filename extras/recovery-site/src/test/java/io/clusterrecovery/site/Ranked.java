package io.clusterrecovery.site;

import io.clusterrecovery.etcd.Advice;
import io.clusterrecovery.etcd.MemberHealth;
import io.clusterrecovery.etcd.Situation;
import io.clusterrecovery.etcd.internal.ranking.EtcdDiagnosis;
import io.clusterrecovery.etcd.internal.ranking.Finding;
import io.clusterrecovery.etcd.internal.ranking.Finding.Conclusion;
import io.clusterrecovery.etcd.internal.ranking.Findings;
import io.clusterrecovery.etcd.internal.ranking.Rank;
import io.clusterrecovery.etcd.internal.ranking.Ranking;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Findings for tests, and the diagnosis that they make. */
public final class Ranked {
  private Ranked() {}

  public static Findings findings(Situation etcd, MemberHealth... members) {
    return new Findings(
        List.of(members), Optional.empty(), new Conclusion(etcd, "Summary."), List.of());
  }

  /** {@return a finding on one host, as {@code recovery-etcd} would report it} */
  public static List<Finding> finding(Rank rank, Advice.Action action, String host) {
    return List.of(
        Finding.of(
            rank,
            List.of(),
            List.of(
                new Advice(
                    action,
                    "Mend it.",
                    List.of(host),
                    List.of(),
                    List.of(),
                    List.of(),
                    List.of(),
                    Advice.Need.REPAIR))));
  }

  public static EtcdDiagnosis diagnosis(Findings found) {
    return new Ranking(found).diagnosis(UnaryOperator.identity());
  }
}
