package io.clusterrecovery.k8s;

import io.clusterrecovery.Master;
import io.clusterrecovery.Printable;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.k8s.internal.api.ApiFailure;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import io.clusterrecovery.k8s.internal.cleaning.WebhookTrial;
import io.clusterrecovery.k8s.internal.endpoint.EndpointRun;
import io.kubernetes.client.openapi.ApiClient;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The faults that keep the API of one master from serving its users. The look changes nothing.
 *
 * @param notReady why the master's API server is not proven to be ready; empty if it is
 * @param deadEndpoints the addresses in the master's kubeconfigs that do not answer
 * @param blockingWebhooks the webhooks that fail closed for the control plane's own writes
 */
public record ApiHealth(
    Optional<String> notReady, List<String> deadEndpoints, List<BlockingWebhook> blockingWebhooks) {

  /**
   * A webhook that the API server cannot call.
   *
   * @param configuration its configuration, as {@code kind/name}
   * @param service as {@code namespace/name}; empty for a webhook outside the cluster
   */
  public record BlockingWebhook(String configuration, String name, String service) {}

  /** Copies the lists. */
  public ApiHealth {
    deadEndpoints = List.copyOf(deadEndpoints);
    blockingWebhooks = List.copyOf(blockingWebhooks);
  }

  /**
   * {@return the health of a master's API} Webhooks that the client may not list are left out. Any
   * other failure to read them counts as not ready.
   *
   * @param client reaches that master's own API server; it is not changed or closed
   */
  public static ApiHealth of(ApiClient client, Master master, RemoteHost host) {
    KubeApi api = KubeApi.of(client);
    Optional<String> notReady =
        api.proveReady(master.name(), Duration.ofSeconds(3)).evidence().stream().findFirst();
    if (notReady.isPresent()) {
      return new ApiHealth(notReady, List.of(), List.of());
    }
    EndpointRun endpoints = EndpointCheck.on(client, master, List.of(host), List.of()).tries();
    List<String> dead = endpoints.silent();
    try {
      return new ApiHealth(
          Optional.empty(),
          dead,
          ApiFailure.ifAllowed(() -> new WebhookTrial(api, Set.of()).findBlocking())
              .orElse(List.of()));
    } catch (ApiFailure e) {
      return new ApiHealth(Optional.of(e.said() + "."), dead, List.of());
    }
  }

  @Override
  public String toString() {
    return Printable.record(this);
  }
}
