package io.clusterrecovery.etcd.internal.shared.risks;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterrecovery.etcd.internal.storage.ProtobufFields;
import java.util.List;

/**
 * A field of a stored object that the rules read. An API server stores protobuf or JSON, and both
 * give the same small tree.
 *
 * @param number its number in protobuf; 0 in a custom resource, which is always JSON
 * @param inner the fields of a message; none for a text
 */
record Field(int number, String name, Shape shape, List<Field> inner) {
  enum Shape {
    TEXT,
    TEXTS,
    /** Only its presence counts, or that it is true. */
    FLAG,
    MESSAGE,
    MESSAGES,
    /** A message in protobuf, whose fields JSON has in the parent. */
    INLINE
  }

  static Field text(int number, String name) {
    return new Field(number, name, Shape.TEXT, List.of());
  }

  static Field texts(int number, String name) {
    return new Field(number, name, Shape.TEXTS, List.of());
  }

  static Field flag(int number, String name) {
    return new Field(number, name, Shape.FLAG, List.of());
  }

  static Field message(int number, String name, Field... inner) {
    return new Field(number, name, Shape.MESSAGE, List.of(inner));
  }

  static Field messages(int number, String name, Field... inner) {
    return new Field(number, name, Shape.MESSAGES, List.of(inner));
  }

  static Field inline(int number, Field... inner) {
    return new Field(number, "", Shape.INLINE, List.of(inner));
  }

  static ObjectNode read(List<Field> wanted, ProtobufFields message) {
    ObjectNode tree = JsonNodeFactory.instance.objectNode();
    while (message.next()) {
      wanted.forEach(field -> field.take(message, tree));
    }
    return tree;
  }

  private void take(ProtobufFields at, ObjectNode into) {
    if (shape == Shape.FLAG && at.isNumber(number) && at.number() != 0) {
      into.put(name, true);
    } else if (at.isBytes(number)) {
      switch (shape) {
        case TEXT -> into.put(name, at.text());
        case TEXTS -> into.withArrayProperty(name).add(at.text());
        case FLAG -> into.put(name, true);
        case MESSAGE -> into.set(name, read(inner, at.message()));
        case MESSAGES -> into.withArrayProperty(name).add(read(inner, at.message()));
        case INLINE -> into.setAll(read(inner, at.message()));
      }
    }
  }

  static ObjectNode read(List<Field> wanted, JsonNode object) {
    ObjectNode tree = JsonNodeFactory.instance.objectNode();
    wanted.forEach(field -> field.take(object, tree));
    return tree;
  }

  private void take(JsonNode parent, ObjectNode into) {
    JsonNode value = shape == Shape.INLINE ? parent : parent.path(name);
    if (value.isMissingNode() || value.isNull()) {
      return;
    }
    switch (shape) {
      case TEXT, TEXTS -> into.set(name, value);
      case FLAG -> into.put(name, !value.isBoolean() || value.asBoolean());
      case MESSAGE -> into.set(name, read(inner, value));
      case MESSAGES -> value.forEach(one -> into.withArrayProperty(name).add(read(inner, one)));
      case INLINE -> into.setAll(read(inner, value));
    }
  }
}
