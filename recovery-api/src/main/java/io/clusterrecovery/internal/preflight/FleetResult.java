package io.clusterrecovery.internal.preflight;

import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.Refusal;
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

  /** {@return the reasons of all hosts that failed} */
  public List<Refusal> refusals() {
    return failures.values().stream().map(Refusals::reasons).flatMap(List::stream).toList();
  }
}
