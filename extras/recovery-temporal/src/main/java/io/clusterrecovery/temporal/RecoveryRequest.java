package io.clusterrecovery.temporal;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.util.List;
import java.util.Locale;

/**
 * Which clusters are recovered, and how many at a time.
 *
 * @param clusters their names, in the order in which they begin
 * @param atOnce how many may be under way at the same time, 1 or more
 * @param failuresAllowed after more failures than this, no further cluster is begun
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record RecoveryRequest(List<String> clusters, int atOnce, int failuresAllowed) {
  /**
   * More clusters do not go into one set: start several. Temporal ends a workflow with 51,200
   * events (docs.temporal.io/self-hosted-guide/defaults), and a cluster adds up to 32.
   */
  public static final int MOST_CLUSTERS = 1_000;

  /** Checks the numbers. */
  public RecoveryRequest {
    clusters = List.copyOf(clusters);
    if (clusters.isEmpty() || clusters.stream().distinct().count() != clusters.size()) {
      throw new IllegalArgumentException("name each cluster once, at least one");
    }
    if (clusters.size() > MOST_CLUSTERS) {
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT,
              "a set has at most %,d clusters, not %,d: start several sets",
              MOST_CLUSTERS,
              clusters.size()));
    }
    if (atOnce < 1 || failuresAllowed < 0) {
      throw new IllegalArgumentException("atOnce must be 1 or more, failuresAllowed 0 or more");
    }
  }
}
