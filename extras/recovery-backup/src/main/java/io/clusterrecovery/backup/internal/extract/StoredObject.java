package io.clusterrecovery.backup.internal.extract;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import io.clusterrecovery.etcd.SnapshotEntry;
import io.kubernetes.client.proto.Runtime.Unknown;
import java.io.IOException;
import java.time.DateTimeException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An object as an API server has stored it: JSON, or a {@code runtime.Unknown} after four magic
 * bytes (apimachinery, {@code pkg/runtime/serializer/protobuf}).
 *
 * @param unknownFields the fields that the tree lacks, by path and number, such as {@code spec.#42}
 */
public record StoredObject(ObjectNode tree, List<String> unknownFields) {

  /** The limit for nesting, in JSON and in protobuf. */
  private static final int DEEPEST = 200;

  private static final ObjectMapper JSON =
      new ObjectMapper(
              JsonFactory.builder()
                  .streamReadConstraints(
                      StreamReadConstraints.builder().maxNestingDepth(DEEPEST).build())
                  .build())
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

  private static final String MAGIC = "k8s\0";

  /** The first word of a group of Kubernetes itself, and the version. */
  private static final Pattern BUILT_IN =
      Pattern.compile(
          "(?:([a-z]{1,30})(?:(?:\\.[a-z]+)?\\.k8s\\.io)?/)?v(\\d(?:(?:alpha|beta)\\d)?)");

  /** Decodes a value in the version in which it is stored. */
  static StoredObject decode(SnapshotEntry entry, EncryptionKeys keys)
      throws UnreadableValueException {
    return decodeAsStored(keys.decrypt(entry.key(), entry.value()));
  }

  /** Decodes a value that is not encrypted, and converts a beta version to the stable one. */
  public static StoredObject decode(byte[] value) throws UnreadableValueException {
    StoredObject object = decodeAsStored(value);
    ServedVersions.convert(object.tree, version -> false);
    return object;
  }

  private static StoredObject decodeAsStored(byte[] value) throws UnreadableValueException {
    if (!hasKnownFormat(value)) {
      throw new UnreadableValueException(
          "its value is neither Kubernetes' protobuf nor a JSON object");
    }
    StoredObject object;
    try {
      object =
          startsWith(value, MAGIC)
              ? decodeProtobuf(value)
              : new StoredObject(JSON.readValue(value, ObjectNode.class), List.of());
    } catch (UnreadableValueException e) {
      throw e;
    } catch (IOException | DateTimeException | ArithmeticException e) {
      // A parser's message can quote a Secret.
      throw new UnreadableValueException(
          "its value is damaged, or nested deeper than %s levels".formatted(DEEPEST));
    }
    if (!Stream.of("/apiVersion", "/kind", "/metadata/name")
        .allMatch(field -> object.tree.at(field).isTextual())) {
      throw new UnreadableValueException("its value lacks apiVersion, kind or name");
    }

    return object;
  }

  static boolean hasKnownFormat(byte[] value) {
    return startsWith(value, MAGIC) || startsWith(value, "{\"");
  }

  static boolean startsWith(byte[] value, String prefix) {
    byte[] start = prefix.getBytes(UTF_8);
    return value.length >= start.length
        && Arrays.equals(value, 0, start.length, start, 0, start.length);
  }

  private static StoredObject decodeProtobuf(byte[] value) throws IOException {
    Message envelope =
        parse(Unknown.getDescriptor(), ByteString.copyFrom(value).substring(MAGIC.length()));
    Message typeMeta = (Message) ProtobufJson.field(envelope, "typeMeta");
    String apiVersion = (String) ProtobufJson.field(typeMeta, "apiVersion");
    String kind = (String) ProtobufJson.field(typeMeta, "kind");
    Descriptor type =
        typesOf(ServedVersions.describedAs(apiVersion, kind))
            .or(() -> KindTable.typesOf(apiVersion))
            .map(types -> types.findMessageTypeByName(kind))
            .orElseThrow(() ->
                new UnreadableValueException(
                    "the SDK does not know the kind %.63s of %.100s".formatted(kind, apiVersion)));
    Message message = parse(type, (ByteString) ProtobufJson.field(envelope, "raw"));
    ObjectNode tree = JSON.createObjectNode().put("apiVersion", apiVersion).put("kind", kind);
    ProtobufJson converter = new ProtobufJson(JSON);
    converter.addFields(message, "", tree);
    ServedVersions.renameShares(tree);
    return new StoredObject(tree, converter.unknownFields());
  }

  /**
   * Uses only the descriptors: protobuf warns that the client's generated parsers are vulnerable
   * (GHSA-h4h5-3hr4-j3g2).
   */
  private static Message parse(Descriptor type, ByteString bytes) throws IOException {
    CodedInputStream raw = bytes.newCodedInput();
    raw.setRecursionLimit(DEEPEST);
    DynamicMessage message = DynamicMessage.parseFrom(type, raw);
    raw.checkLastTagWas(0);
    return message;
  }

  /** The Kubernetes client has one class for each version of a group, such as {@code V1Apps}. */
  private static Optional<FileDescriptor> typesOf(String apiVersion) {
    Matcher parts = BUILT_IN.matcher(apiVersion);
    if (!parts.matches()) {
      return Optional.empty();
    }
    String group = parts.group(1);
    String suffix =
        group == null ? "" : Character.toUpperCase(group.charAt(0)) + group.substring(1);
    try {
      Class<?> types =
          Class.forName(Unknown.class.getPackageName() + ".V" + parts.group(2) + suffix);
      return Optional.of((FileDescriptor) types.getMethod("getDescriptor").invoke(null));
    } catch (ReflectiveOperationException unknown) {
      return Optional.empty();
    }
  }

  /** Below an unknown prefix, the key does not show the kind. */
  static boolean holdsSecret(ObjectId id, JsonNode object) {
    return id.is("secrets")
        || object.path("kind").asText().equals("Secret")
        || OpenShiftRules.holdsSecret(object);
  }

  boolean isBeingDeleted() {
    return tree.path("metadata").hasNonNull("deletionTimestamp");
  }

  /** {@return the object as a YAML document} */
  public String toYaml() {
    return YamlWriter.write(tree);
  }

  @Override
  public String toString() {
    return "stored " + tree.path("kind").asText();
  }
}
