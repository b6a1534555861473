package io.clusterrecovery.backup.internal.collect;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import java.io.IOException;
import java.util.Optional;

/** Parses configuration files. */
public final class YamlText {
  private static final ObjectMapper YAML = new ObjectMapper(new YAMLFactory());

  private YamlText() {}

  /**
   * {@return the tree of a YAML text; empty if it has none} A parser's message could quote a
   * secret.
   */
  public static Optional<JsonNode> parse(String yaml) {
    try {
      return Optional.ofNullable(YAML.readTree(yaml)).filter(JsonNode::isObject);
    } catch (IOException e) {
      return Optional.empty();
    }
  }
}
