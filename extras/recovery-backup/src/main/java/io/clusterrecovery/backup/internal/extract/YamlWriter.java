package io.clusterrecovery.backup.internal.extract;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterrecovery.Printable;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Writes a tree as YAML that kubectl reads back unchanged. SnakeYAML does not: it leaves {@code y},
 * {@code n} and {@code 0o17} unquoted, which are booleans and a number for kubectl.
 */
final class YamlWriter {

  private static final Pattern PLAIN =
      Pattern.compile("(?!(?i:y|n|yes|no|on|off|true|false|null)$)[A-Za-z][\\w./-]*");

  /** YAML allows an implicit key 1,024 characters. */
  private static final int LONGEST_KEY = 1000;

  private final StringBuilder text = new StringBuilder();

  private YamlWriter() {}

  static String write(JsonNode tree) {
    YamlWriter writer = new YamlWriter();
    writer.append(tree, "");
    return writer.text.append('\n').toString();
  }

  /** Begins on the current line, and indents each further line. */
  private void append(JsonNode node, String indent) {
    String separator = "";
    if (node.isEmpty()) {
      text.append(node.isTextual() ? scalar(node.asText()) : node.toString());
    } else if (node.isArray()) {
      for (JsonNode item : node) {
        text.append(separator).append("- ");
        append(item, indent + "  ");
        separator = "\n" + indent;
      }
    } else {
      for (Map.Entry<String, JsonNode> field : node.properties()) {
        String key = scalar(field.getKey());
        text.append(separator)
            .append(key.length() > LONGEST_KEY ? "? " + key + "\n" + indent : key);
        text.append(field.getValue().isEmpty() ? ": " : ":\n  " + indent);
        append(field.getValue(), indent + "  ");
        separator = "\n" + indent;
      }
    }
  }

  private static String scalar(String value) {
    if (PLAIN.matcher(value).matches()) {
      return value;
    }
    String escaped = Printable.line(value.replace("\\", "\\\\").replace("\"", "\\\""));
    // A YAML stream must not contain these three characters either.
    return '"'
        + escaped
            .replace("\uFEFF", "\\uFEFF")
            .replace("\uFFFE", "\\uFFFE")
            .replace("\uFFFF", "\\uFFFF")
        + '"';
  }
}
