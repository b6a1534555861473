package io.clusterrecovery.backup.internal.extract;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.stream.Stream;

/** Small operations on JSON that has any shape, since a snapshot's values are not validated. */
final class JsonTrees {

  private JsonTrees() {}

  static Stream<ObjectNode> objectsIn(JsonNode parent, String field) {
    return parent.path(field).valueStream().filter(JsonNode::isObject).map(ObjectNode.class::cast);
  }

  /** {@return the object in a field} Puts an empty one there if it has none. */
  static ObjectNode ensureObject(ObjectNode parent, String field) {
    return parent.path(field) instanceof ObjectNode child ? child : parent.putObject(field);
  }

  static void move(ObjectNode from, String oldName, ObjectNode to, String newName) {
    if (from.has(oldName)) {
      to.set(newName, from.remove(oldName));
    }
  }

  /** {@return the value of an object's annotation; empty if it has none} */
  static String annotation(JsonNode object, String name) {
    return object.at("/metadata/annotations").path(name).asText();
  }
}
