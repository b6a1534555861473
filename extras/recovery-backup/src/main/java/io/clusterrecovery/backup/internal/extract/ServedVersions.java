package io.clusterrecovery.backup.internal.extract;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.stream.Stream;

/**
 * Converts the two kinds that an API server can store as v1beta1, although it serves only v1. The
 * rules are those of apiextensions-apiserver's {@code pkg/apis/apiextensions/v1/conversion.go}.
 */
final class ServedVersions {

  private ServedVersions() {}

  static void convert(ObjectNode object) {
    switch (object.path("apiVersion").asText()) {
      case "apiregistration.k8s.io/v1beta1" ->
          object.put("apiVersion", "apiregistration.k8s.io/v1");
      case "apiextensions.k8s.io/v1beta1" -> {
        object.put("apiVersion", "apiextensions.k8s.io/v1");
        if (object.path("spec") instanceof ObjectNode spec) {
          convertDefinition(spec);
        }
      }
      default -> {}
    }
  }

  private static void convertDefinition(ObjectNode spec) {
    spec.remove("version");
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

  private static Stream<ObjectNode> objectsIn(JsonNode parent, String array) {
    return parent.path(array).valueStream().filter(JsonNode::isObject).map(ObjectNode.class::cast);
  }

  private static void move(ObjectNode from, String oldName, ObjectNode to, String newName) {
    if (from.has(oldName)) {
      to.set(newName, from.remove(oldName));
    }
  }
}
