package io.clusterrecovery.etcd.internal.shared.risks;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterrecovery.etcd.internal.snapshot.StoredNodes;
import io.clusterrecovery.internal.shared.files.Sha256;
import java.util.List;

/** One object of a {@link ClusterState}, with the fields that the rules read. */
public record Item(ObjectRef ref, JsonNode fields) {
  private static final String DIGEST = "unreadable";
  private static final String MASTER = "master";

  /** Reads a stored value. One that is unreadable can still be compared. */
  public static Item of(ObjectRef ref, byte[] value) {
    JsonNode fields =
        StoredValue.read(ref.resource(), value)
            .orElseGet(() -> JsonNodeFactory.instance.objectNode().put(DIGEST, Sha256.hex(value)));
    if (ref.resource() == Resource.NODE && StoredNodes.isMaster(value)) {
      ((ObjectNode) fields).put(MASTER, true);
    }
    return new Item(ref, fields);
  }

  boolean isUnreadable() {
    return fields.has(DIGEST);
  }

  boolean isMaster() {
    return fields.has(MASTER);
  }

  String text(String pointer) {
    return fields.at(pointer).asText();
  }

  List<JsonNode> list(String pointer) {
    return fields.at(pointer).valueStream().toList();
  }

  String uid() {
    return text("/metadata/uid");
  }

  boolean isBeingDeleted() {
    return fields.at("/metadata/deletionTimestamp").asBoolean();
  }

  /** {@return whether its policy lets a controller erase the storage} */
  public boolean erases() {
    return Resource.ERASING.contains(policy());
  }

  String policy() {
    return ref.resource().policyField().map(field -> text("/spec/" + field)).orElse("");
  }
}
