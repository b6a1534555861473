package io.clusterrecovery.backup.internal.extract;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Converts the kinds that an API server can store in a beta version, although it serves only v1.
 * The rules for definitions are those of apiextensions-apiserver's {@code
 * pkg/apis/apiextensions/v1/conversion.go}.
 */
final class ServedVersions {

  /**
   * These kinds have the same fields and field numbers in v1: see their {@code generated.proto}.
   */
  private static final Map<String, List<String>> SAME_AS_V1 =
      Map.of(
          "apiregistration.k8s.io/v1beta1", List.of("APIService"),
          "networking.k8s.io/v1beta1", List.of("IPAddress", "ServiceCIDR"),
          "resource.k8s.io/v1beta2",
              List.of("DeviceClass", "ResourceClaim", "ResourceClaimTemplate", "ResourceSlice"),
          "storage.k8s.io/v1beta1", List.of("VolumeAttributesClass"));

  private ServedVersions() {}

  /** {@return the group's v1 if the kind is the same there, and otherwise the given version} */
  static String stableVersion(String apiVersion, String kind) {
    return SAME_AS_V1.getOrDefault(apiVersion, List.of()).contains(kind)
        ? apiVersion.replaceFirst("beta\\d$", "")
        : apiVersion;
  }

  static void convert(ObjectNode object) {
    String stored = object.path("apiVersion").asText();
    if (stored.equals("apiextensions.k8s.io/v1beta1")) {
      object.put("apiVersion", "apiextensions.k8s.io/v1");
      if (object.path("spec") instanceof ObjectNode spec) {
        convertDefinition(spec);
      }
    } else {
      object.put("apiVersion", stableVersion(stored, object.path("kind").asText()));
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
