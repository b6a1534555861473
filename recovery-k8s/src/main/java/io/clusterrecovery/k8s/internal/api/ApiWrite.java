package io.clusterrecovery.k8s.internal.api;

import com.google.gson.JsonObject;
import io.clusterrecovery.ApiServerLease;
import io.clusterrecovery.ClusterStore;

/** One write to the API, which the server only takes for the very object that was seen. */
public sealed interface ApiWrite {
  /** Makes the write. */
  void on(KubeApi api);

  /** Deletes an object. */
  record Delete(String path, String uid, String version) implements ApiWrite {

    public static Delete of(String path, JsonObject seen) {
      return new Delete(
          path, JsonDocument.uid(seen), JsonDocument.text(seen, "metadata", "resourceVersion"));
    }

    @Override
    public void on(KubeApi api) {
      api.delete(path, options());
    }

    public JsonObject options() {
      JsonObject options = JsonDocument.deleteOnly(uid);
      options.getAsJsonObject("preconditions").addProperty("resourceVersion", version);
      return options;
    }
  }

  /** Deletes a pod at once, without waiting for its kubelet. */
  record ForceDelete(String path, String uid) implements ApiWrite {
    @Override
    public void on(KubeApi api) {
      JsonObject options = JsonDocument.deleteOnly(uid);
      options.addProperty("gracePeriodSeconds", 0);
      api.delete(path, options);
    }
  }

  /** Replaces an object by a document that carries the version it was read with. */
  record Replace(String path, JsonObject document) implements ApiWrite {
    @Override
    public void on(KubeApi api) {
      api.put(path, document);
    }
  }

  /**
   * Deletes what a lost API server kept of itself, in the store below the API. Its lease may expire
   * first: {@code kube-apiserver} gives it 15 s ({@code DefaultEndpointReconcilerTTL}).
   */
  record Forget(ClusterStore store, ApiServerLease lease) implements ApiWrite {
    @Override
    public void on(KubeApi api) {
      if (!store.forget(lease) && store.apiServers().stream().anyMatch(this::sameServer)) {
        throw new Renewed(lease);
      }
    }

    private boolean sameServer(ApiServerLease now) {
      return now.key().equals(lease.key());
    }
  }

  /** The lease of an API server that was called lost has been renewed, so the server is alive. */
  final class Renewed extends RuntimeException {
    private static final long serialVersionUID = 1L;

    Renewed(ApiServerLease lease) {
      super(
          "The API server at "
              + lease.address()
              + " is alive: it has renewed "
              + lease.key()
              + ".");
    }
  }
}
