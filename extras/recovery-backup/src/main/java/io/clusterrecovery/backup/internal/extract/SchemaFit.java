package io.clusterrecovery.backup.internal.extract;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;
import java.util.Set;

/**
 * Fits a custom resource to a schema that has changed since the object was written. The API server
 * hides undeclared fields when it reads (apiextensions-apiserver, {@code
 * schema/pruning/algorithm.go}), but kubectl refuses them. Patterns, formats and CEL rules are not
 * checked.
 *
 * @param removed gets the paths of the undeclared fields
 * @param faults gets the rules that the object breaks, without its values
 */
record SchemaFit(boolean prunes, Set<String> removed, Set<String> faults) {

  private static final Set<String> OF_EACH_OBJECT = Set.of("apiVersion", "kind", "metadata");

  void fit(ObjectNode object, JsonNode schema) {
    fit(object, schema, "", false);
  }

  private void fit(JsonNode value, JsonNode schema, String path, boolean inOpenList) {
    if (value.isNull() || !schema.isObject()) {
      return;
    }
    schema.forEachEntry((rule, limit) -> {
      if (breaks(value, rule, limit)) {
        faults.add("%s breaks the rule '%s' of its definition".formatted(path, rule));
      }
    });
    boolean open = inOpenList || schema.path(RefusedForms.PRESERVE).asBoolean();
    if (value instanceof ObjectNode object) {
      fitFields(object, schema, path, open);
    } else {
      value.forEach(item -> fit(item, schema.path("items"), path + "[]", open));
    }
  }

  private void fitFields(ObjectNode object, JsonNode schema, String path, boolean open) {
    JsonNode declared = schema.path("properties");
    schema
        .path("required")
        .valueStream()
        .map(JsonNode::asText)
        .filter(name -> !object.has(name) && !declared.path(name).has("default"))
        .forEach(name -> faults.add("its definition requires %s.%s".formatted(path, name)));
    boolean resource = path.isEmpty() || schema.path("x-kubernetes-embedded-resource").asBoolean();
    for (String name : object.propertyStream().map(Map.Entry::getKey).toList()) {
      if (resource && OF_EACH_OBJECT.contains(name)) {
        continue;
      }
      if (declared.has(name)) {
        fit(object.get(name), declared.get(name), path + "." + name, false);
      } else if (schema.has("additionalProperties")) {
        fit(object.get(name), schema.get("additionalProperties"), path + ".*", false);
      } else if (prunes && !open) {
        object.remove(name);
        removed.add("undeclared " + path + "." + name);
      }
    }
  }

  private static boolean breaks(JsonNode value, String rule, JsonNode limit) {
    return switch (rule) {
      case "type" -> !hasType(value, limit.asText());
      case "enum" -> value.isValueNode() && limit.valueStream().noneMatch(value::equals);
      case "minimum" -> value.isNumber() && value.asDouble() < limit.asDouble();
      case "maximum" -> value.isNumber() && value.asDouble() > limit.asDouble();
      case "minLength" -> value.isTextual() && value.asText().codePoints().count() < limit.asLong();
      case "maxLength" -> value.isTextual() && value.asText().codePoints().count() > limit.asLong();
      case "minItems" -> value.isArray() && value.size() < limit.asLong();
      case "maxItems" -> value.isArray() && value.size() > limit.asLong();
      default -> false;
    };
  }

  private static boolean hasType(JsonNode value, String type) {
    return switch (type) {
      case "array" -> value.isArray();
      case "boolean" -> value.isBoolean();
      case "integer" -> value.canConvertToExactIntegral();
      case "number" -> value.isNumber();
      case "object" -> value.isObject();
      case "string" -> value.isTextual();
      default -> true;
    };
  }
}
