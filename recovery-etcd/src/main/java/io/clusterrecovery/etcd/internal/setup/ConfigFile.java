package io.clusterrecovery.etcd.internal.setup;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import io.clusterrecovery.etcd.internal.JsonText;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * etcd's configuration file. Its names are those of the flags, but for the certificates, which are
 * in sections (etcd, {@code etcd.conf.yml.sample}).
 *
 * @param text the whole file
 * @param values its settings by the names of the flags
 */
record ConfigFile(String text, Map<String, String> values) {
  private static final ObjectMapper YAML = new ObjectMapper(new YAMLFactory());
  private static final ObjectMapper JSON = new ObjectMapper();

  /** The flags' names for the settings of a section: with that before them. */
  private static final Map<String, String> SECTIONS =
      Map.of("client-transport-security", "", "peer-transport-security", "peer-");

  /** Copies the settings. */
  ConfigFile {
    values = Map.copyOf(values);
  }

  /** {@return the file, or nothing if the text is none} */
  static Optional<ConfigFile> parse(String text) {
    return tree(text)
        .map(root -> {
          Map<String, String> values = new LinkedHashMap<>();
          addValues("", root, values);
          SECTIONS.forEach((section, prefix) -> addValues(prefix, root.path(section), values));
          return new ConfigFile(text, values);
        });
  }

  /**
   * {@return the text with other settings} All other lines stay as they are: written anew, a bare
   * {@code yes} or {@code 0123} may be read as something else.
   */
  String with(Map<String, String> changes) {
    ObjectNode wanted = tree(text).orElseThrow().deepCopy();
    changes.forEach(wanted::put);
    String changed = text;
    for (String name : changes.keySet()) {
      String key =
          "(?m)^(['\"]?)" + Pattern.quote(name) + "\\1\\s*:.*(\\R|\\z)(?:[ \\t]+\\S.*(\\R|\\z))*";
      changed = changed.replaceAll(key, "");
    }
    StringBuilder lines = new StringBuilder(changed.endsWith("\n") ? changed : changed + "\n");
    changes.forEach(
        (name, value) -> lines.append(name).append(": ").append(json(value)).append('\n'));
    String whole = lines.toString();
    return tree(whole).filter(wanted::equals).isPresent() ? whole : json(wanted);
  }

  private static void addValues(String prefix, JsonNode node, Map<String, String> values) {
    node.properties().stream()
        .filter(each -> each.getValue().isValueNode() && !each.getValue().isNull())
        .forEach(each -> values.put(prefix + each.getKey(), each.getValue().asText()));
  }

  private static Optional<ObjectNode> tree(String text) {
    try {
      return YAML.readTree(text) instanceof ObjectNode root ? Optional.of(root) : Optional.empty();
    } catch (JsonProcessingException e) {
      return Optional.empty();
    }
  }

  private static String json(Object value) {
    return JsonText.of(JSON, value);
  }
}
