package io.clusterrecovery.site.internal.nodes;

import io.clusterrecovery.etcd.Cause;
import io.clusterrecovery.etcd.HostCommand;
import io.clusterrecovery.k8s.internal.shared.webhook.BlockingWebhook;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Asks the ready API servers of one diagnosis for webhooks that block the control plane.
 * Thread-safe.
 */
public final class WebhookObserver {
  private final ApiServerObserver servers;
  private final Map<String, String> webhookFailures = new ConcurrentHashMap<>();
  private volatile boolean webhooksRead;

  public WebhookObserver(ApiServerObserver servers) {
    this.servers = servers;
  }

  /**
   * {@return the causes in webhooks, if {@link ApiServerObserver#prove} has found the host's API
   * server ready}
   */
  public List<Cause> findWebhooks(String host) {
    if (servers.ready().containsKey(host)) {
      webhooksRead = true;
      webhookFailures.remove(host);
    }
    return Stream.ofNullable(servers.ready().get(host))
        .flatMap(api -> api.findBlockingWebhooks(why -> webhookFailures.put(host, why)).stream())
        .map(webhook -> cause(host, webhook))
        .toList();
  }

  /** {@return whether webhooks block, and no API server was ready in time to show them} */
  public boolean hasMissedWebhooks() {
    return !webhooksRead
        && servers.ready().keySet().stream()
            .limit(1)
            .anyMatch(host -> !findWebhooks(host).isEmpty());
  }

  /** {@return a note if an API server has failed to show the webhooks} */
  public Optional<String> explainUnreadWebhooks() {
    return webhookFailures.entrySet().stream()
        .min(Map.Entry.comparingByKey())
        .map(first ->
            "The SDK could not ask %s whether a webhook blocks the control plane. %s"
                .formatted(first.getKey(), first.getValue()));
  }

  private Cause cause(String host, BlockingWebhook webhook) {
    return new Cause(
        Cause.Kind.BLOCKING_WEBHOOK,
        host,
        "%s rejects the control plane's writes, because the API server cannot call %s."
            .formatted(
                webhook.name(),
                webhook.service().isEmpty() ? "its URL" : "its service " + webhook.service()),
        "Let the webhook fail open, and set failurePolicy back to Fail when its pods run.",
        List.of(
            new HostCommand(
                host,
                List.of(
                    servers.locateKubectl(host),
                    "--kubeconfig=" + servers.kubeconfigOnMaster(),
                    "patch",
                    webhook.configuration(),
                    "-p",
                    "webhooks: [{name: %s, failurePolicy: Ignore}]".formatted(webhook.name())))));
  }
}
