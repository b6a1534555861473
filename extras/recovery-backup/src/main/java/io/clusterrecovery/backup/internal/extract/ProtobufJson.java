package io.clusterrecovery.backup.internal.extract;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Converts one protobuf message of Kubernetes into the JSON of its API. The rules come from the
 * JSON tags and the {@code MarshalJSON} methods in {@code openshift/api}, {@code k8s.io/api} and
 * {@code k8s.io/apimachinery}.
 *
 * <p>Zero values stay: the descriptors do not say where they matter, as in {@code replicas: 0}.
 */
final class ProtobufJson {

  /** Fields of a message type that Go embeds with {@code json:",inline"}. */
  private static final Set<String> INLINED =
      Set.of(
          "volumeSource",
          "persistentVolumeSource",
          "handler",
          "ephemeralContainerCommon",
          "ingressRuleValue",
          "ruleWithOperations",
          "rule",
          "localObjectReference",
          "deviceConfiguration",
          "commonSpec",
          "proxyConfig");

  private static final Map<String, String> RENAMED =
      Map.of(
          "Webhooks",
          "webhooks",
          "Expression",
          "expression",
          "Name",
          "name",
          "aPIGroup",
          "apiGroup",
          "uID",
          "uid");

  /** Kubernetes before 1.25 wrote an always empty {@code clusterName} into each ObjectMeta. */
  private static final String CLUSTER_NAME = "ObjectMeta#15";

  /**
   * Fields that other releases write also when they are unset: {@code readOnly}, and two named
   * {@code status}. Elsewhere an empty field can have a meaning.
   */
  private static final Set<String> ALWAYS_WRITTEN =
      Set.of("EphemeralVolumeSource#2", "NetworkPolicy#3", "CSINode#3");

  private static final DateTimeFormatter MICROSECONDS =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSSSS'Z'", Locale.ROOT)
          .withZone(ZoneOffset.UTC);

  private final ObjectMapper json;
  private final Set<String> unknown = new TreeSet<>();

  ProtobufJson(ObjectMapper json) {
    this.json = json;
  }

  List<String> unknownFields() {
    return List.copyOf(unknown);
  }

  /** Adds a message's fields to an object. The path is empty, or ends with a dot. */
  void addFields(Message message, String path, ObjectNode into) throws IOException {
    noteUnknownFields(message, path);
    for (Map.Entry<FieldDescriptor, Object> each : message.getAllFields().entrySet()) {
      String name = RENAMED.getOrDefault(each.getKey().getName(), each.getKey().getName());
      if (each.getKey().isMapField()) {
        addEntries((List<?>) each.getValue(), path + name + ".", into.putObject(name));
      } else if (each.getValue() instanceof Message inner && INLINED.contains(name)) {
        addFields(inner, path, into);
      } else {
        JsonNode value = convert(each.getValue(), path + name + ".");
        if (!value.isNull()) {
          into.set(name, value);
        }
      }
    }
  }

  private void addEntries(List<?> entries, String path, ObjectNode into) throws IOException {
    for (Object each : entries) {
      Message entry = (Message) each;
      noteUnknownFields(entry, path);
      into.set((String) field(entry, "key"), convert(field(entry, "value"), path));
    }
  }

  private JsonNode convert(Object value, String path) throws IOException {
    if (value instanceof Message message) {
      return convertMessage(message, path);
    }
    if (value instanceof List<?> items) {
      ArrayNode array = json.createArrayNode();
      for (Object item : items) {
        array.add(convert(item, path));
      }
      return array;
    }
    if (value instanceof ByteString bytes) {
      return TextNode.valueOf(Base64.getEncoder().encodeToString(bytes.toByteArray()));
    }
    return value instanceof String text ? TextNode.valueOf(text) : json.valueToTree(value);
  }

  private JsonNode convertMessage(Message message, String path) throws IOException {
    noteUnknownFields(message, path);
    return switch (message.getDescriptorForType().getName()) {
      case "Time" -> time(message, DateTimeFormatter.ISO_INSTANT);
      case "MicroTime" -> time(message, MICROSECONDS);
      case "Quantity" -> convert(field(message, "string"), path);
      case "ExtraValue", "DeploymentTriggerPolicies", "OptionalNames" ->
          convert(field(message, "items"), path);
      case "OptionalNodeSelector" -> {
        ObjectNode selector = json.createObjectNode();
        addEntries((List<?>) field(message, "items"), path, selector);
        yield selector;
      }
      case "IntOrString" ->
          convert(field(message, field(message, "type").equals(0L) ? "intVal" : "strVal"), path);
      case "RawExtension" -> parseJson((ByteString) field(message, "raw"));
      case "FieldsV1" -> parseJson((ByteString) field(message, "Raw"));
      default -> {
        ObjectNode object = json.createObjectNode();
        addFields(message, path, object);
        yield object;
      }
    };
  }

  private JsonNode parseJson(ByteString raw) throws IOException {
    return raw.isEmpty()
        ? NullNode.getInstance()
        : json.readValue(raw.toByteArray(), JsonNode.class);
  }

  private void noteUnknownFields(Message message, String path) {
    message
        .getUnknownFields()
        .asMap()
        .forEach((number, value) -> {
          String field = message.getDescriptorForType().getName() + "#" + number;
          if (!field.equals(CLUSTER_NAME) && !(ALWAYS_WRITTEN.contains(field) && isEmpty(value))) {
            unknown.add(path + "#" + number);
          }
        });
  }

  private static boolean isEmpty(UnknownFieldSet.Field value) {
    return value.getVarintList().stream().allMatch(number -> number == 0)
        && value.getLengthDelimitedList().stream().allMatch(ByteString::isEmpty);
  }

  private static JsonNode time(Message time, DateTimeFormatter format) {
    return time.getAllFields().isEmpty()
        ? NullNode.getInstance()
        : TextNode.valueOf(
            format.format(
                Instant.ofEpochSecond(
                    (Long) field(time, "seconds"), (Integer) field(time, "nanos"))));
  }

  static Object field(Message message, String name) {
    return message.getField(message.getDescriptorForType().findFieldByName(name));
  }
}
