package io.clusterrecovery.backup.internal.extract;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.etcd.Snapshot;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The kinds that a snapshot's cluster serves, from its CustomResourceDefinitions and APIServices.
 */
public final class Definitions {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final int MOST_PARSED = 50;

  private final Snapshot snapshot;
  private final EncryptionKeys keys;
  private final Map<String, String> unreadable = new HashMap<>();
  private final Set<String> apiServices = new HashSet<>();
  private final Map<String, JsonNode> parsedSchemas = new HashMap<>();
  private @Nullable Map<String, Definition> byKind;

  private record Definition(List<String> names, List<Version> served, boolean needsWebhook) {
    Optional<Version> versionOf(JsonNode object) {
      return served.stream()
          .filter(version -> version.apiVersion().equals(object.path("apiVersion").asText()))
          .findFirst();
    }
  }

  private record Version(
      String apiVersion,
      boolean storage,
      boolean statusSubresource,
      boolean prunes,
      String schema) {}

  /**
   * Reads nothing until a kind with a group or a beta version comes up, because that takes a pass
   * over the snapshot.
   */
  public Definitions(Snapshot snapshot, EncryptionKeys keys) {
    this.snapshot = snapshot;
    this.keys = keys;
  }

  private Map<String, Definition> read() {
    Map<String, Definition> definitions = new HashMap<>();
    snapshot.forEachEntry(entry -> {
      if (entry.kind().equals(ObjectId.API_SERVICES)) {
        apiServices.add(entry.name());
      } else if (entry.kind().equals(ObjectId.DEFINITIONS)) {
        try {
          definitions.put(
              entry.name(),
              parse(
                  StoredObject.decode(keys.decrypt(entry.key(), entry.value()))
                      .tree()
                      .path("spec")));
        } catch (UnreadableValueException e) {
          unreadable.put(entry.name(), FailureText.of(e));
        }
      }
    });
    return definitions;
  }

  private static Definition parse(JsonNode spec) {
    Stream<JsonNode> names =
        Stream.concat(
            Stream.of(spec.at("/names/kind"), spec.at("/names/singular")),
            spec.at("/names/shortNames").valueStream());
    List<Version> served =
        spec.path("versions")
            .valueStream()
            .filter(version -> version.path("served").asBoolean())
            .map(version ->
                new Version(
                    spec.path("group").asText() + "/" + version.path("name").asText(),
                    version.path("storage").asBoolean(),
                    version.at("/subresources/status").isObject(),
                    !spec.path("preserveUnknownFields").asBoolean(),
                    compact(version.at("/schema/openAPIV3Schema"))))
            .toList();
    return new Definition(
        names.map(JsonNode::asText).toList(),
        served,
        spec.at("/conversion/strategy").asText().equals("Webhook"));
  }

  /**
   * An API server keeps an APIService for each of its group versions ({@code makeAPIService} in
   * Kubernetes).
   */
  boolean serves(String apiVersion) {
    readOnce();
    return apiServices.contains(apiVersion.replaceFirst("(.*)/(.*)", "$2.$1"));
  }

  /** See {@link SchemaFit}. */
  void fitToSchema(ObjectId id, ObjectNode object, Set<String> removed, Set<String> faults) {
    find(id.kind())
        .flatMap(found -> found.versionOf(object))
        .ifPresent(version ->
            new SchemaFit(version.prunes(), removed, faults).fit(object, schemaOf(version)));
  }

  /** A cluster's schemas can outgrow the heap as trees, and consist mostly of descriptions. */
  private static String compact(JsonNode schema) {
    removeDescriptions(schema);
    return schema.toString();
  }

  private static void removeDescriptions(JsonNode node) {
    if (node instanceof ObjectNode object && object.path("description").isTextual()) {
      object.remove("description");
    }
    node.forEach(Definitions::removeDescriptions);
  }

  private JsonNode schemaOf(Version version) {
    if (parsedSchemas.size() > MOST_PARSED) {
      parsedSchemas.clear();
    }
    return parsedSchemas.computeIfAbsent(
        version.schema(),
        text -> {
          try {
            return JSON.readTree(text);
          } catch (IOException e) {
            throw new IllegalStateException("a schema was not kept as JSON", e);
          }
        });
  }

  boolean defines(String kind) {
    return find(kind).isPresent();
  }

  boolean hasName(String kind, String name) {
    return find(kind)
        .filter(found -> found.names().stream().anyMatch(name::equalsIgnoreCase))
        .isPresent();
  }

  /**
   * Without a webhook, a conversion changes only {@code apiVersion} (apiextensions-apiserver,
   * {@code nop_converter.go}).
   */
  void convertToServed(ObjectId id, ObjectNode object) {
    find(id.kind())
        .filter(found -> !found.needsWebhook() && found.versionOf(object).isEmpty())
        .flatMap(found -> found.served().stream().max(Comparator.comparing(Version::storage)))
        .ifPresent(version -> object.put("apiVersion", version.apiVersion()));
  }

  /** {@return why the definition of an object's kind cannot be read, if the snapshot has one} */
  Optional<String> whyUnreadable(ObjectId id) {
    return defines(id.kind()) ? Optional.empty() : Optional.ofNullable(unreadable.get(id.kind()));
  }

  boolean isUnserved(ObjectId id, JsonNode object) {
    return find(id.kind()).filter(found -> found.versionOf(object).isEmpty()).isPresent();
  }

  /** Without the subresource, a client writes {@code status} like any other field. */
  boolean isStatusData(ObjectId id, JsonNode object) {
    return find(id.kind())
        .flatMap(found -> found.versionOf(object))
        .filter(version -> !version.statusSubresource())
        .isPresent();
  }

  Set<String> kinds() {
    return readOnce().keySet();
  }

  private Optional<Definition> find(String kind) {
    return kind.contains(".") ? Optional.ofNullable(readOnce().get(kind)) : Optional.empty();
  }

  private Map<String, Definition> readOnce() {
    if (byKind == null) {
      byKind = read();
    }
    return byKind;
  }
}
