package io.clusterrecovery.temporal;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * Which clusters are recovered, and how many at a time.
 *
 * @param clusters their names, in the order in which they begin
 * @param atOnce how many may be under way at the same time, 1 or more
 * @param failuresAllowed after more failures than this, no further cluster is begun
 * @param options by a cluster's name, what is known only of this outage, such as {@code --lost} and
 *     {@code master-1}. The workers' {@link ClusterSite.Directory} gets them. Temporal stores them,
 *     so they must hold no secret
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record RecoveryRequest(
    List<String> clusters, int atOnce, int failuresAllowed, Map<String, List<String>> options) {
  /**
   * More clusters do not go into one set: start several. Temporal ends a workflow with 51,200
   * events (docs.temporal.io/self-hosted-guide/defaults), and a cluster adds up to 32.
   */
  public static final int MOST_CLUSTERS = 1_000;

  /** Makes a request without options. */
  public RecoveryRequest(List<String> clusters, int atOnce, int failuresAllowed) {
    this(clusters, atOnce, failuresAllowed, Map.of());
  }

  /** Checks the numbers. */
  public RecoveryRequest {
    clusters = List.copyOf(clusters);
    // A request of an earlier release has no options.
    options =
        Objects.requireNonNullElse(options, Map.<String, List<String>>of()).entrySet().stream()
            .collect(
                Collectors.toUnmodifiableMap(
                    Map.Entry::getKey, each -> List.copyOf(each.getValue())));
    if (!clusters.containsAll(options.keySet())) {
      throw new IllegalArgumentException("there are options for a cluster that is not in the set");
    }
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
