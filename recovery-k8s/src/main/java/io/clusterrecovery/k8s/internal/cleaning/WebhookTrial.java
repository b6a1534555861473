package io.clusterrecovery.k8s.internal.cleaning;

import com.google.gson.JsonObject;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import io.clusterrecovery.k8s.internal.api.ApiFailure;
import io.clusterrecovery.k8s.internal.api.JsonDocument;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import io.clusterrecovery.k8s.internal.shared.webhook.BlockingWebhook;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Asks the API server by dry runs which dead webhooks reject the writes of a recovery. The server
 * names only one for each write. Where it does not tell, as to a client without the permission for
 * that write, the webhooks' selectors and Endpoints decide.
 */
public record WebhookTrial(KubeApi api, Set<String> lostNodes) {
  /** {@code ErrCallingWebhook} in k8s.io/apiserver, {@code pkg/util/webhook/error.go}. */
  private static final Pattern FAILED_CALL =
      Pattern.compile("failed calling (?:admission )?webhook \"([^\"]+)\"");

  /** {@return the webhooks that block the control plane's own writes} */
  public List<BlockingWebhook> findBlocking() {
    List<WebhookConfig> configs = WebhookConfig.all(api);
    Set<Webhook> blocking = findAmong(configs);
    return configs.stream()
        .flatMap(config ->
            config.webhooks().stream()
                .filter(blocking::contains)
                .map(webhook ->
                    new BlockingWebhook(
                        config.kind() + "webhookconfiguration/" + config.name(),
                        webhook.name(),
                        webhook.service())))
        .toList();
  }

  Set<Webhook> findAmong(List<WebhookConfig> configs) {
    List<Webhook> closed =
        configs.stream()
            .flatMap(config -> config.webhooks().stream())
            .filter(Webhook::fails)
            .toList();
    if (closed.isEmpty()) {
      return Set.of();
    }
    return Concurrently.map(
            NeededWrite.all(readFirst("/api/v1/nodes").map(JsonDocument::name)),
            write ->
                ask(write, closed.stream().filter(webhook -> webhook.hasRuleFor(write)).toList()))
        .stream()
        .flatMap(List::stream)
        .collect(Collectors.toSet());
  }

  private List<Webhook> ask(NeededWrite write, List<Webhook> candidates) {
    if (candidates.isEmpty() || write.sample().isEmpty()) {
      return estimate(write, withoutConditions(candidates));
    }
    try {
      write.tryOn(api);
      return List.of();
    } catch (ApiFailure e) {
      Matcher named = FAILED_CALL.matcher(e.said());
      if (!named.find()) {
        return estimate(write, e.status() == 404 ? withoutConditions(candidates) : candidates);
      }
      List<Webhook> blocking =
          candidates.stream().filter(webhook -> webhook.name().equals(named.group(1))).toList();
      if (blocking.isEmpty()) {
        // The server has yet to see that webhook's suspension. Callers repeat a look after status
        // 500.
        throw e;
      }
      // The error lacks the configuration, and two of them can use one name.
      List<Webhook> likely = blocking.size() > 1 ? estimate(write, blocking) : List.of();
      return likely.isEmpty() ? blocking : likely;
    }
  }

  private static List<Webhook> withoutConditions(List<Webhook> webhooks) {
    return webhooks.stream().filter(webhook -> !webhook.hasConditions()).toList();
  }

  private List<Webhook> estimate(NeededWrite write, List<Webhook> candidates) {
    return candidates.stream()
        .filter(webhook ->
            !webhook.service().isEmpty()
                && !UnservedWebhooks.isServed(api, webhook.service(), lostNodes))
        .filter(webhook ->
            webhook.selects(
                write.namespace().isEmpty()
                    ? Optional.empty()
                    : readFirst(
                        "/api/v1/namespaces",
                        "fieldSelector",
                        "metadata.name=" + write.namespace())))
        .toList();
  }

  private Optional<JsonObject> readFirst(String folder, String... query) {
    String[] one = Stream.concat(Stream.of(query), Stream.of("limit", "1")).toArray(String[]::new);
    return ApiFailure.ifAllowed(() -> api.get(folder, one))
        .flatMap(list -> JsonDocument.objects(list.body(), "items").stream().findFirst());
  }
}
