package io.clusterrecovery.k8s.internal.work;

import com.google.gson.JsonObject;
import io.clusterrecovery.k8s.internal.api.JsonDocument;
import io.clusterrecovery.k8s.internal.nodes.LeaderLock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Compares an API server's cached copy of a lease with the one in etcd. A pure function. */
final class CacheRules {
  private static final Duration MOST_LAG = Duration.ofSeconds(60);

  private CacheRules() {}

  /**
   * {@return the evidence, if the cache does not follow etcd}
   *
   * @param stored read after the cached one, so that it cannot be older in one history
   */
  static Optional<String> judge(JsonObject cached, JsonObject stored) {
    String versions =
        "It has the lease %s at revision %s, and etcd at %s."
            .formatted(JsonDocument.name(stored), revisionOf(cached), revisionOf(stored));
    if (revisionOf(cached) > revisionOf(stored)) {
      return Optional.of(
          "kube-apiserver's cache is ahead of etcd, as after a restore under a running API server. "
              + versions);
    }
    // A lease that was idle for long is renewed between the two reads only by a new holder.
    LeaderLock old = LeaderLock.in(cached);
    Instant acquired = LeaderLock.in(stored).acquired().orElse(Instant.EPOCH);
    return old.renewed()
        .map(renewed -> Collections.max(List.of(renewed, acquired)).plus(MOST_LAG))
        .filter(LeaderLock.in(stored)::isRenewedAfter)
        .map(any -> "kube-apiserver's cache is more than a minute behind etcd. " + versions);
  }

  private static long revisionOf(JsonObject object) {
    String version = JsonDocument.text(object, "metadata", "resourceVersion");
    return version.matches("\\d{1,18}") ? Long.parseLong(version) : 0;
  }
}
