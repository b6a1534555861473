package io.clusterrecovery.backup.internal.extract;

import static io.clusterrecovery.backup.internal.extract.JsonTrees.annotation;
import static io.clusterrecovery.backup.internal.extract.JsonTrees.ensureObject;
import static io.clusterrecovery.backup.internal.extract.JsonTrees.objectsIn;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Handles the forms that an API server tolerates in an old object, but refuses in a new one. See
 * the options in {@code pkg/apis/GROUP/validation} of Kubernetes and apiextensions-apiserver.
 */
final class RefusedForms {

  static final String PRESERVE = "x-kubernetes-preserve-unknown-fields";
  private static final Pattern ZONED_SCHEDULE = Pattern.compile("(?:CRON_)?TZ=(\\S+) +(.*)");
  private static final Pattern LABEL_VALUE =
      Pattern.compile("(\\p{Alnum}([\\w.-]{0,61}\\p{Alnum})?)?");
  private static final Pattern DNS_LABEL = Pattern.compile("([a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?)?");

  private final ObjectNode object;
  private final Set<String> faults = new TreeSet<>();

  private RefusedForms(ObjectNode object) {
    this.object = object;
  }

  /** Converts the forms that have an equivalent, and returns the others. */
  static Set<String> convert(ObjectId id, ObjectNode object, Definitions definitions) {
    RefusedForms forms = new RefusedForms(object);
    String version = object.path("apiVersion").asText();
    if (ServedVersions.isUnstable(version)) {
      forms.reportIf(
          !id.hasGroup() && !definitions.serves(version), "the cluster does not serve " + version);
      return forms.faults;
    }
    switch (id.kind()) {
      case ObjectId.DEFINITIONS -> forms.convertDefinition();
      case "cronjobs" -> forms.convertSchedule(definitions);
      case "ingresses" -> forms.checkIngress();
      case "mutatingwebhookconfigurations", "validatingwebhookconfigurations" ->
          forms.checkWebhooks();
      case "statefulsets" ->
          forms.reportIf(
              !DNS_LABEL.matcher(object.at("/spec/serviceName").asText()).matches(),
              "its serviceName is no DNS label");
      default -> {}
    }
    // The server does not look into the objects that a Template or a ControllerRevision holds.
    if (!id.hasGroup() && !id.is("templates") && !id.is("controllerrevisions")) {
      forms.checkSelectors();
    }
    return forms.faults;
  }

  private void convertDefinition() {
    if (!(object.path("spec") instanceof ObjectNode spec)) {
      return;
    }
    if (spec.path("group").asText().matches("(.*\\.)?(k8s|kubernetes)\\.io")) {
      ensureObject(ensureObject(object, "metadata"), "annotations")
          .putIfAbsent(
              "api-approved.kubernetes.io",
              object.textNode("unapproved, made before this annotation was required"));
    }
    if (spec.path("preserveUnknownFields").asBoolean()) {
      spec.remove("preserveUnknownFields");
      objectsIn(spec, "versions")
          .forEach(version ->
              convertRoot(ensureObject(ensureObject(version, "schema"), "openAPIV3Schema")));
    }
  }

  private void convertRoot(ObjectNode schema) {
    schema.put("type", "object");
    JsonNode metadata = schema.at("/properties/metadata").deepCopy();
    preserveUnknownFields(schema);
    reportIf(schema.has("additionalProperties"), "its schema has additionalProperties at the root");
    if (metadata instanceof ObjectNode rules) {
      rules.put("type", "object").remove("description");
      reportIf(rules.size() > 1, "its schema has rules for metadata");
      ensureObject(schema, "properties").set("metadata", rules);
    }
  }

  /** In v1, each level of a schema says for itself that it keeps unknown fields. */
  private void preserveUnknownFields(ObjectNode schema) {
    reportIf(
        Stream.of("allOf", "anyOf", "oneOf", "not").anyMatch(schema::has)
            && !schema.has("x-kubernetes-int-or-string"),
        "its schema combines rules with allOf, anyOf, oneOf or not, and may not be structural");
    String type = schema.path("type").asText();
    reportIf(
        !type.matches("|array|boolean|integer|number|object|string"),
        "its schema has an unknown type");
    if (type.equals("object") || (type.isEmpty() && !schema.has("x-kubernetes-int-or-string"))) {
      schema.put(PRESERVE, true);
    }
    if (type.equals("array") || schema.has("items")) {
      preserveUnknownFields(ensureObject(schema, "items"));
    }
    if (schema.path("additionalProperties") instanceof ObjectNode values) {
      preserveUnknownFields(values);
    }
    objectsIn(schema, "properties").forEach(this::preserveUnknownFields);
  }

  /** The field timeZone came with 1.25, which was the first release without batch/v1beta1. */
  private void convertSchedule(Definitions definitions) {
    Matcher schedule = ZONED_SCHEDULE.matcher(object.at("/spec/schedule").asText());
    if (schedule.matches() && !definitions.serves("batch/v1beta1")) {
      ensureObject(object, "spec")
          .put("timeZone", schedule.group(1))
          .put("schedule", schedule.group(2));
    }
  }

  private void checkIngress() {
    String annotated = annotation(object, "kubernetes.io/ingress.class");
    reportIf(
        !annotated.isEmpty()
            && !object.at("/spec/ingressClassName").asText(annotated).equals(annotated),
        "its ingressClassName differs from its annotation kubernetes.io/ingress.class");
    reportIf(
        objectsIn(object.path("spec"), "tls")
            .anyMatch(tls -> !tls.path("secretName").asText().matches("[a-z0-9.-]*")),
        "a secretName is no valid name");
  }

  private void checkWebhooks() {
    List<ObjectNode> webhooks = objectsIn(object, "webhooks").toList();
    reportIf(
        webhooks.stream().anyMatch(hook -> !hook.path("sideEffects").asText().startsWith("None")),
        "sideEffects of a webhook is neither None nor NoneOnDryRun");
    reportIf(
        webhooks.stream().map(hook -> hook.path("name")).distinct().count() < webhooks.size(),
        "two webhooks have the same name");
  }

  private void checkSelectors() {
    reportIf(
        object.findValues("matchExpressions").stream()
            .flatMap(JsonNode::valueStream)
            .filter(expression -> expression.has("key"))
            .flatMap(expression -> expression.path("values").valueStream())
            .anyMatch(value -> !LABEL_VALUE.matcher(value.asText()).matches()),
        "a value in matchExpressions is no valid label value");
  }

  private void reportIf(boolean found, String fault) {
    if (found) {
      faults.add(fault);
    }
  }
}
