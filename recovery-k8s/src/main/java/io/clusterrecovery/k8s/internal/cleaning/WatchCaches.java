package io.clusterrecovery.k8s.internal.cleaning;

import io.clusterrecovery.k8s.internal.api.JsonDocument;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * An API server whose memory is ahead of the store: it has seen what the restore undid, and so has
 * whoever watches through it.
 */
final class WatchCaches implements ClusterCheck<WatchCaches.Seen> {
  private static final String ANY = "/api/v1/namespaces";

  /** The revision of the API server's cache, which is read before the store's. */
  record Seen(OptionalLong remembered, Optional<Long> stored) {}

  @Override
  public String name() {
    return "watch-caches";
  }

  /** Version 0 is answered from memory, without asking the store. */
  @Override
  public Seen observe(KubeApi api, CleanSettings settings) {
    String version =
        JsonDocument.text(
            api.get(ANY, "resourceVersion", "0").body(), "metadata", "resourceVersion");
    OptionalLong remembered =
        version.matches("\\d{1,18}")
            ? OptionalLong.of(Long.parseLong(version))
            : OptionalLong.empty();
    return new Seen(remembered, settings.store().map(store -> store.revision()));
  }

  @Override
  public Diagnosis judge(Seen facts, CleanSettings settings) {
    if (facts.stored().isEmpty() || facts.remembered().isEmpty()) {
      return Diagnosis.withoutStore();
    }
    return facts.remembered().getAsLong() <= facts.stored().get()
        ? Diagnosis.well("the API server has no newer revision than etcd")
        : Diagnosis.troubled(
            "the API server has a newer revision in memory than etcd",
            "restart all API servers, controllers, schedulers and kubelets that were running before"
                + " the restore",
            List.of());
  }
}
