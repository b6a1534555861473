package io.clusterrecovery.etcd;

import io.clusterrecovery.Printable;
import java.util.List;
import java.util.Optional;

/**
 * Recommends one of several survivors for a restore, with the reasons. Immutable.
 *
 * @param recommended the name of the voter to restore on; the first reason says if the snapshot or
 *     a copy of its database is the better source; empty if none can be recommended, and then the
 *     reasons say why
 * @param options all choices: the members, best first, then the snapshot
 * @param reasons the reasons for the recommendation, and everything that is unknown, one sentence
 *     each
 */
public record SurvivorAdvice(
    Optional<String> recommended, List<SurvivorOption> options, List<String> reasons) {

  /** Copies the lists. */
  public SurvivorAdvice {
    options = List.copyOf(options);
    reasons = List.copyOf(reasons);
  }

  /** {@return whether the voter's own data is the source} */
  private boolean keepsMost(String name) {
    return options.stream()
        .filter(own -> own.name().equals(name))
        .allMatch(own ->
            own.what().equals("voter")
                && options.stream()
                    .noneMatch(other ->
                        other.name().equals("snapshot")
                            && other.revisionsLost() < own.revisionsLost()));
  }

  @Override
  public String toString() {
    StringBuilder text = new StringBuilder();
    text.append(
        recommended
            .map(name ->
                (keepsMost(name) ? "Restore from " : "Restore on ") + Printable.line(name) + ".")
            .orElse("No survivor is recommended."));
    reasons.forEach(reason -> text.append("\n  ").append(Printable.line(reason)));
    options.forEach(option -> text.append("\n  found   ").append(option));
    return text.toString();
  }
}
