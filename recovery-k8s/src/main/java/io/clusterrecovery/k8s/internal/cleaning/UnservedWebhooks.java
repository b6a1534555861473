package io.clusterrecovery.k8s.internal.cleaning;

import io.clusterrecovery.k8s.internal.api.JsonDocument;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Admission webhooks whose service has no pod. While controllers wait, the endpoints of the
 * snapshot still name pods on lost hosts: those do not count.
 */
public final class UnservedWebhooks {
  private UnservedWebhooks() {}

  /** {@return a line for each of them} */
  public static List<String> of(KubeApi api, Set<String> lostNodes) {
    Map<String, Set<String>> webhooks = new TreeMap<>();
    for (WebhookConfig config : WebhookConfig.all(api)) {
      config.webhooks().stream()
          .filter(webhook -> !webhook.service().isEmpty())
          .forEach(webhook ->
              webhooks
                  .computeIfAbsent(webhook.service(), s -> new TreeSet<>())
                  .add(webhook.name() + (webhook.fails() ? "" : " (may fail)")));
    }
    return webhooks.entrySet().stream()
        .filter(entry -> !isServed(api, entry.getKey(), lostNodes))
        .map(entry ->
            "no pod of service %s answers for webhook %s"
                .formatted(entry.getKey(), String.join(", ", entry.getValue())))
        .toList();
  }

  /** {@return whether a pod answers for a service, on a host that is not lost} */
  static boolean isServed(KubeApi api, String service, Set<String> lostNodes) {
    String path = "/api/v1/namespaces/" + service.replace("/", "/endpoints/");
    return api.find(path).stream()
        .flatMap(endpoints -> JsonDocument.objects(endpoints.body(), "subsets").stream())
        .flatMap(subset -> JsonDocument.objects(subset, "addresses").stream())
        .anyMatch(address -> !lostNodes.contains(JsonDocument.text(address, "nodeName")));
  }
}
