package io.clusterrecovery.k8s.internal.cleaning;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.clusterrecovery.k8s.internal.api.JsonDocument;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * One admission webhook of a configuration. Rules and selectors work as "Dynamic Admission Control"
 * on kubernetes.io describes.
 *
 * @param service where it is served in the cluster, as {@code namespace/name}; "" if outside of it
 * @param fails whether nothing is admitted that it doesn't answer for
 */
record Webhook(String name, String service, boolean fails, JsonObject document) {
  static Webhook read(JsonObject webhook) {
    String name = JsonDocument.text(webhook, "clientConfig", "service", "name");
    String namespace = JsonDocument.text(webhook, "clientConfig", "service", "namespace");
    return new Webhook(
        JsonDocument.text(webhook, "name"),
        name.isEmpty() ? "" : namespace + "/" + name,
        !JsonDocument.text(webhook, "failurePolicy").equals("Ignore"),
        webhook);
  }

  boolean hasRuleFor(NeededWrite write) {
    return JsonDocument.objects(document, "rules").stream()
        .anyMatch(rule ->
            hasAny(rule, "operations", "*", write.operation())
                && hasAny(rule, "apiGroups", "*", write.group())
                && hasAny(
                    rule,
                    "resources",
                    "*/*",
                    write.kind() + "/*",
                    "*" + write.subresource(),
                    write.resource()));
  }

  private static boolean hasAny(JsonObject rule, String field, String... values) {
    return !Collections.disjoint(JsonDocument.texts(rule, field), List.of(values));
  }

  /** {@return whether it has expressions that only the server can evaluate} */
  boolean hasConditions() {
    return !JsonDocument.objects(document, "matchConditions").isEmpty();
  }

  /** {@return whether it selects an object without labels, in this namespace or in none} */
  boolean selects(Optional<JsonObject> namespace) {
    return fits("objectSelector", new JsonObject())
        && namespace.map(one -> fits("namespaceSelector", one)).orElse(true);
  }

  private boolean fits(String selector, JsonObject object) {
    Function<String, Optional<String>> label =
        key -> JsonDocument.at(object, "metadata", "labels", key).map(JsonElement::getAsString);
    return JsonDocument.at(document, selector, "matchLabels").stream()
            .flatMap(labels -> labels.getAsJsonObject().entrySet().stream())
            .allMatch(
                one -> label.apply(one.getKey()).equals(Optional.of(one.getValue().getAsString())))
        && JsonDocument.objects(document, selector, "matchExpressions").stream()
            .allMatch(term -> holds(term, label.apply(JsonDocument.text(term, "key"))));
  }

  private static boolean holds(JsonObject term, Optional<String> value) {
    boolean listed = value.filter(JsonDocument.texts(term, "values")::contains).isPresent();
    return switch (JsonDocument.text(term, "operator")) {
      case "In" -> listed;
      case "NotIn" -> !listed;
      case "Exists" -> value.isPresent();
      default -> value.isEmpty();
    };
  }
}
