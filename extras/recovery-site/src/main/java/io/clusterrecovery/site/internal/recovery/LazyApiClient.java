package io.clusterrecovery.site.internal.recovery;

import io.kubernetes.client.openapi.ApiClient;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Opens the client of the API at its first use. A restore alone and its rollback need no
 * kubeconfig.
 */
public final class LazyApiClient implements Supplier<ApiClient> {
  private final Supplier<ApiClient> opening;
  private @Nullable ApiClient client;

  public LazyApiClient(Supplier<ApiClient> opening) {
    this.opening = opening;
  }

  @Override
  public synchronized ApiClient get() {
    if (client == null) {
      client = opening.get();
    }
    return client;
  }

  /** Lets the next use read the kubeconfig again. */
  public synchronized void forget() {
    client = null;
  }

  @Override
  public String toString() {
    return "a client of the API";
  }
}
