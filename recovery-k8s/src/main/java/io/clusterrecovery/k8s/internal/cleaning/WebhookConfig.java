package io.clusterrecovery.k8s.internal.cleaning;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.clusterrecovery.k8s.internal.api.JsonDocument;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import io.clusterrecovery.k8s.internal.api.Pages;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A configuration of admission webhooks, some of which may have been suspended by a recovery. Their
 * names are in an annotation of the configuration itself, since another run on another machine may
 * have to put them back.
 *
 * @param kind mutating or validating
 * @param folder where those of its kind are
 */
record WebhookConfig(String kind, String folder, JsonObject document) {
  private static final String SUSPENDED = "clusterrecovery.io/suspended-webhooks";
  private static final String TIMEOUTS = "clusterrecovery.io/suspended-timeouts";
  private static final String TIMEOUT = "timeoutSeconds";

  /**
   * The server still calls a suspended webhook, and its default of 10 s is all that a kubelet
   * waits.
   */
  private static final int SHORT_TIMEOUT = 1;

  private static final String GROUP = "/apis/admissionregistration.k8s.io/";

  /** {@return all configurations of a cluster} */
  static List<WebhookConfig> all(KubeApi api) {
    List<WebhookConfig> configs = new ArrayList<>();
    for (String group : group(api).stream().toList()) {
      for (String kind : List.of("mutating", "validating")) {
        String folder = group + "/" + kind + "webhookconfigurations";
        Pages.all(api, folder)
            .forEach(config -> configs.add(new WebhookConfig(kind, folder, config)));
      }
    }
    return configs;
  }

  /** Before Kubernetes 1.16 there was only the older version. */
  private static Optional<String> group(KubeApi api) {
    return Stream.of("v1", "v1beta1")
        .map(version -> GROUP + version)
        .filter(group -> api.find(group).isPresent())
        .findFirst();
  }

  String name() {
    return JsonDocument.name(document);
  }

  String path() {
    return folder + "/" + name();
  }

  List<Webhook> webhooks() {
    return JsonDocument.objects(document, "webhooks").stream().map(Webhook::read).toList();
  }

  /** {@return the names of those that a recovery has suspended} */
  Set<String> suspended() {
    String text = JsonDocument.text(document, "metadata", "annotations", SUSPENDED);
    return text.isEmpty() ? Set.of() : new LinkedHashSet<>(List.of(text.split(",")));
  }

  /** {@return this with those suspended and those others put back} */
  WebhookConfig with(Set<String> suspend, Set<String> putBack) {
    JsonObject copy = document.deepCopy();
    Map<String, String> timeouts = formerTimeouts();
    for (JsonElement each : copy.getAsJsonArray("webhooks")) {
      JsonObject webhook = each.getAsJsonObject();
      String name = JsonDocument.text(webhook, "name");
      if (suspend.contains(name)) {
        webhook.addProperty("failurePolicy", "Ignore");
        String limit = JsonDocument.text(webhook, TIMEOUT);
        if (!limit.isEmpty() && Integer.parseInt(limit) > SHORT_TIMEOUT) {
          timeouts.put(name, limit);
          webhook.addProperty(TIMEOUT, SHORT_TIMEOUT);
        }
      } else if (putBack.contains(name)) {
        webhook.addProperty("failurePolicy", "Fail");
        Optional.ofNullable(timeouts.remove(name))
            .ifPresent(limit -> webhook.addProperty(TIMEOUT, Integer.parseInt(limit)));
      }
    }
    Set<String> left = new LinkedHashSet<>(suspended());
    left.removeAll(putBack);
    left.addAll(suspend);
    remember(copy.getAsJsonObject("metadata"), SUSPENDED, left);
    remember(
        copy.getAsJsonObject("metadata"),
        TIMEOUTS,
        timeouts.entrySet().stream().map(one -> one.getKey() + "=" + one.getValue()).toList());
    return new WebhookConfig(kind, folder, copy);
  }

  private Map<String, String> formerTimeouts() {
    Map<String, String> timeouts = new TreeMap<>();
    Pattern.compile("([^,=]+)=(\\d\\d?)")
        .matcher(JsonDocument.text(document, "metadata", "annotations", TIMEOUTS))
        .results()
        .forEach(one -> timeouts.put(one.group(1), one.group(2)));
    return timeouts;
  }

  private static void remember(JsonObject metadata, String key, Collection<String> names) {
    JsonObject annotations = JsonDocument.makeObject(metadata, "annotations");
    if (names.isEmpty()) {
      annotations.remove(key);
    } else {
      annotations.addProperty(key, String.join(",", names));
    }
  }
}
