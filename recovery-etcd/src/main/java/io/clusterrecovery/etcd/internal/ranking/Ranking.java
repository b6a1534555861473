package io.clusterrecovery.etcd.internal.ranking;

import io.clusterrecovery.etcd.Advice;
import io.clusterrecovery.etcd.Cause;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Decides a diagnosis: pure functions of its findings. Each cause is told, and each way out is
 * printed in the order of the ranks, unless another finding {@linkplain Rank#withholds withholds}
 * it.
 */
public record Ranking(Findings found) {
  /** {@return the findings whose ways are printed} */
  public List<Finding> advised() {
    return found.all().stream()
        .filter(one -> !one.ways().isEmpty())
        .filter(one -> found.all().stream().noneMatch(other -> other.withholds(one)))
        .toList();
  }

  /** {@return the advice, each once} The plan of a restore would refuse beside an objection. */
  public List<Prescription> ways() {
    List<Prescription> ways = new ArrayList<>();
    for (Finding one : advised()) {
      for (Prescription way : one.ways()) {
        if (!(way.restores() && found.has(Rank.OBJECTION))
            && ways.stream().noneMatch(way::repeats)) {
          ways.add(way);
        }
      }
    }
    return ways;
  }

  /** {@return the cause for the headline; empty if the first advice is for the members' states} */
  public Optional<Cause> firstCause() {
    return advised().stream().limit(1).flatMap(one -> one.causes().stream()).findFirst();
  }

  /** {@return the causes that need no more than one line together} */
  public List<Cause> consequences() {
    return found.all().stream()
        .filter(one -> one.rank() == Rank.CONSEQUENCE)
        .flatMap(one -> one.causes().stream())
        .toList();
  }

  /**
   * {@return the diagnosis, whose advice is in the order of {@link #ways}}
   *
   * @param spelling completes the commands that a sentence quotes
   */
  public EtcdDiagnosis diagnosis(UnaryOperator<String> spelling) {
    return new EtcdDiagnosis(
        found.situation(),
        found.conclusion().summary(),
        found.members(),
        found.causes().stream().map(cause -> spell(cause, spelling)).toList(),
        ways().stream().map(way -> spell(way, spelling)).toList(),
        found.snapshot());
  }

  private static Cause spell(Cause cause, UnaryOperator<String> spelling) {
    return new Cause(
        cause.kind(),
        cause.host(),
        cause.evidence(),
        spelling.apply(cause.cure()),
        cause.commands());
  }

  private static Advice spell(Prescription way, UnaryOperator<String> spelling) {
    return way.with(spelling.apply(way.advice().text()), way.advice().needs()).advice();
  }
}
