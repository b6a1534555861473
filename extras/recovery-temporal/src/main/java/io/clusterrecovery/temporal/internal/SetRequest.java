package io.clusterrecovery.temporal.internal;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import io.clusterrecovery.temporal.RecoveryRequest;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * A set as Temporal stores it: the fields of a {@link RecoveryRequest}, and the clusters' options.
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record SetRequest(
    List<String> clusters, int atOnce, int failuresAllowed, Map<String, List<String>> options) {
  /** A set of an earlier release has no options. */
  public SetRequest {
    clusters = new RecoveryRequest(clusters, atOnce, failuresAllowed).clusters();
    options = Map.copyOf(Objects.requireNonNullElse(options, Map.<String, List<String>>of()));
    if (!clusters.containsAll(options.keySet())) {
      throw new IllegalArgumentException("there are options for a cluster that is not in the set");
    }
  }

  /** {@return this request without its options} */
  public RecoveryRequest withoutOptions() {
    return new RecoveryRequest(clusters, atOnce, failuresAllowed);
  }
}
