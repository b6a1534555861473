package io.clusterrecovery;

import io.clusterrecovery.internal.shared.failure.Refusals;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The results and the failures of a check on several hosts. Every host is in exactly one of the two
 * maps.
 *
 * @param results the results by the names of the hosts, in the order of the hosts
 * @param failures the failures, in the same form
 * @param <T> the result for one host
 */
public record FleetResult<T>(Map<String, T> results, Map<String, RecoveryException> failures) {

  /** Copies the maps. */
  public FleetResult {
    results = Collections.unmodifiableMap(new LinkedHashMap<>(results));
    failures = Collections.unmodifiableMap(new LinkedHashMap<>(failures));
  }

  /**
   * {@return the results, if the check succeeded on every host}
   *
   * @throws RefusedException with the reasons of all hosts that failed
   */
  public Map<String, T> orThrow() {
    if (failures.isEmpty()) {
      return results;
    }
    List<Refusal> refusals = refusals();
    RefusedException all = new RefusedException(refusals);
    failures.values().forEach(all::addSuppressed);
    throw all;
  }

  /** {@return the reasons of all hosts that failed} */
  public List<Refusal> refusals() {
    return failures.values().stream().map(Refusals::reasons).flatMap(List::stream).toList();
  }

  @Override
  public String toString() {
    StringBuilder text = new StringBuilder();
    results.forEach((host, result) -> text.append("%s: %s%n".formatted(host, result)));
    failures.forEach(
        (host, e) -> text.append("%s: FAILED %s: %s%n".formatted(host, e.code(), e.found())));
    return text.toString().stripTrailing();
  }
}
