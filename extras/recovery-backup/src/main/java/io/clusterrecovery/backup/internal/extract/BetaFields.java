package io.clusterrecovery.backup.internal.extract;

import static io.clusterrecovery.backup.internal.extract.JsonTrees.ensureObject;
import static io.clusterrecovery.backup.internal.extract.JsonTrees.move;
import static io.clusterrecovery.backup.internal.extract.JsonTrees.objectsIn;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;

/**
 * Converts the fields of a beta version into those of the stable one. The rules are those of {@code
 * conversion.go} and {@code defaults.go} in {@code pkg/apis/GROUP/VERSION} of Kubernetes and
 * apiextensions-apiserver.
 */
final class BetaFields {

  private static final String EMPTY_SELECTOR =
      "pdb.kubernetes.io/deprecated-v1beta1-empty-selector-match";

  private BetaFields() {}

  static void convert(ObjectNode object) {
    switch (object.path("kind").asText()) {
      case "CustomResourceDefinition" -> convertDefinition(ensureObject(object, "spec"));
      case "Ingress" -> convertIngress(ensureObject(object, "spec"));
      case "PodDisruptionBudget" -> convertBudget(object);
      case "Deployment", "DaemonSet" ->
          ensureObject(object, "spec").remove(List.of("rollbackTo", "templateGeneration"));
      case "EndpointSlice" -> objectsIn(object, "endpoints").forEach(BetaFields::convertEndpoint);
      case "MutatingWebhookConfiguration", "ValidatingWebhookConfiguration" ->
          objectsIn(object, "webhooks").forEach(BetaFields::addWebhookDefaults);
      default -> {}
    }
  }

  private static void convertDefinition(ObjectNode spec) {
    if (spec.path("versions").isEmpty()) {
      move(
          spec,
          "version",
          spec.putArray("versions").addObject().put("served", true).put("storage", true),
          "name");
    }
    spec.remove("version");
    spec.putIfAbsent("preserveUnknownFields", spec.booleanNode(true));
    move(spec, "validation", spec, "schema");
    // v1beta1 has a setting only once if it is the same in all versions.
    for (String field :
        List.of("schema", "subresources", "additionalPrinterColumns", "selectableFields")) {
      JsonNode shared = spec.remove(field);
      if (shared != null) {
        objectsIn(spec, "versions").forEach(version -> version.set(field, shared));
      }
    }
    objectsIn(spec, "versions")
        .flatMap(version -> objectsIn(version, "additionalPrinterColumns"))
        .forEach(column -> move(column, "JSONPath", column, "jsonPath"));
    if (spec.path("conversion") instanceof ObjectNode conversion
        && conversion.has("webhookClientConfig")) {
      ObjectNode webhook = conversion.putObject("webhook");
      move(conversion, "webhookClientConfig", webhook, "clientConfig");
      move(conversion, "conversionReviewVersions", webhook, "conversionReviewVersions");
    }
  }

  private static void convertIngress(ObjectNode spec) {
    for (JsonNode each : spec.findValues("backend")) {
      if (each instanceof ObjectNode backend) {
        if (!backend.path("serviceName").asText().isEmpty()) {
          ObjectNode service = backend.putObject("service");
          move(backend, "serviceName", service, "name");
          move(
              backend,
              "servicePort",
              service.putObject("port"),
              backend.path("servicePort").isTextual() ? "name" : "number");
        }
        backend.remove(List.of("serviceName", "servicePort"));
      }
    }
    move(spec, "backend", spec, "defaultBackend");
    objectsIn(spec, "rules")
        .flatMap(rule -> objectsIn(rule.path("http"), "paths"))
        .forEach(path -> path.putIfAbsent("pathType", path.textNode("ImplementationSpecific")));
  }

  /** An empty selector matches no Pod in v1beta1, and all Pods in v1. */
  private static void convertBudget(ObjectNode budget) {
    if (budget.at("/spec/selector") instanceof ObjectNode selector) {
      if (selector.isEmpty()) {
        selector
            .putArray("matchExpressions")
            .addObject()
            .put("key", EMPTY_SELECTOR)
            .put("operator", "Exists");
      } else if (selector.findValuesAsText("key").equals(List.of(EMPTY_SELECTOR))) {
        selector.remove("matchExpressions");
      }
    }
  }

  private static void convertEndpoint(ObjectNode endpoint) {
    if (endpoint.path("topology") instanceof ObjectNode topology) {
      move(topology, "topology.kubernetes.io/zone", endpoint, "zone");
      if (!endpoint.has("nodeName")) {
        move(topology, "kubernetes.io/hostname", endpoint, "nodeName");
      }
    }
    move(endpoint, "topology", endpoint, "deprecatedTopology");
  }

  private static void addWebhookDefaults(ObjectNode webhook) {
    webhook.putIfAbsent("failurePolicy", webhook.textNode("Ignore"));
    webhook.putIfAbsent("matchPolicy", webhook.textNode("Exact"));
    webhook.putIfAbsent("timeoutSeconds", webhook.numberNode(30));
    webhook.putIfAbsent("admissionReviewVersions", webhook.arrayNode().add("v1beta1"));
  }
}
