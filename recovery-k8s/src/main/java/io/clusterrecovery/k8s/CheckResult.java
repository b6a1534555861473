package io.clusterrecovery.k8s;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Printable;
import java.util.List;

/**
 * The result of one check of a restored cluster.
 *
 * @param check the name of the check
 * @param facts the observations that matter for the verdict
 * @param verdict the verdict
 */
public record CheckResult(String check, List<String> facts, CheckVerdict verdict) {
  /** Checks for null, copies the list. */
  public CheckResult {
    requireNonNull(check, "check");
    facts = List.copyOf(facts);
    requireNonNull(verdict, "verdict");
  }

  @Override
  public String toString() {
    return Printable.line(
        check + " " + verdict + (facts.isEmpty() ? "" : " (" + String.join("; ", facts) + ")"));
  }
}
