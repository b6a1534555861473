package io.clusterrecovery.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.Set;
import java.util.TreeSet;

/** The parts of JSON that a script relies on: the path and the type of each value. */
final class JsonFields {
  private JsonFields() {}

  /** {@return entries such as {@code .steps[].plan.target: STRING}} */
  static Set<String> of(String json) throws IOException {
    Set<String> fields = new TreeSet<>();
    collect("", new ObjectMapper().readTree(json), fields);
    return fields;
  }

  private static void collect(String path, JsonNode node, Set<String> fields) {
    fields.add(path + ": " + node.getNodeType());
    if (node.isArray()) {
      node.forEach(element -> collect(path + "[]", element, fields));
    }
    node.properties().forEach(each -> collect(path + "." + each.getKey(), each.getValue(), fields));
  }
}
