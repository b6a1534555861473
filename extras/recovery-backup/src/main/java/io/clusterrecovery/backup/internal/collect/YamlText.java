package io.clusterrecovery.backup.internal.collect;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import java.io.IOException;
import java.io.StringReader;
import java.util.Iterator;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/**
 * Parses configuration files. Unlike Jackson's parser, it follows aliases and merge keys, as
 * Kubernetes does.
 */
public final class YamlText {
  private static final ObjectMapper YAML = new ObjectMapper(new YAMLFactory());
  private static final Set<Tag> TYPED = Set.of(Tag.INT, Tag.FLOAT, Tag.BOOL, Tag.NULL);
  private static final Pattern PLAIN_INT = Pattern.compile("0|[1-9][0-9]{0,8}");

  // Aliases can multiply a text, or contain themselves.
  private static final int MOST_NODES = 200_000;
  private static final int DEEPEST = 100;

  private int nodes;

  private YamlText() {}

  /** {@return the tree of a YAML text; empty if it has none} */
  public static Optional<JsonNode> parse(String yaml) {
    try {
      return Optional.of(read(yaml)).filter(JsonNode::isObject);
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /**
   * {@return the first document of a YAML text}
   *
   * @throws IOException without the parser's message, which could quote a secret
   */
  public static JsonNode read(String yaml) throws IOException {
    try {
      Iterator<Node> documents = new Yaml().composeAll(new StringReader(yaml)).iterator();
      return documents.hasNext()
          ? new YamlText().convert(documents.next(), 0)
          : MissingNode.getInstance();
    } catch (YAMLException | IOException e) {
      if (e instanceof MarkedYAMLException marked && marked.getProblemMark() != null) {
        int line = marked.getProblemMark().getLine();
        boolean tab = yaml.lines().skip(line).limit(1).anyMatch(text -> text.contains("\t"));
        throw new IOException(
            "line %s is no valid YAML%s".formatted(line + 1, tab ? ", and has a tab" : ""));
      }
      throw new IOException("it is no valid YAML, or too large");
    }
  }

  private JsonNode convert(Node node, int depth) throws IOException {
    if (++nodes > MOST_NODES || depth > DEEPEST) {
      throw new IOException("too many nodes");
    }
    if (node instanceof MappingNode mapping) {
      return convertMapping(mapping, depth + 1);
    }
    if (node instanceof SequenceNode sequence) {
      ArrayNode array = YAML.createArrayNode();
      for (Node item : sequence.getValue()) {
        array.add(convert(item, depth + 1));
      }
      return array;
    }
    String text = ((ScalarNode) node).getValue();
    if (!TYPED.contains(node.getTag())) {
      return TextNode.valueOf(text);
    }
    // Other spellings, such as 0644 or 1e3, need a parser.
    return node.getTag().equals(Tag.INT) && PLAIN_INT.matcher(text).matches()
        ? IntNode.valueOf(Integer.parseInt(text))
        : YAML.readTree("- " + text).path(0);
  }

  private ObjectNode convertMapping(MappingNode mapping, int depth) throws IOException {
    ObjectNode object = YAML.createObjectNode();
    for (NodeTuple field : mapping.getValue()) {
      JsonNode value = convert(field.getValueNode(), depth);
      if (field.getKeyNode().getTag().equals(Tag.MERGE)) {
        (value.isArray() ? value.valueStream() : Stream.of(value))
            .forEach(merged -> merged.forEachEntry(object::putIfAbsent));
      } else if (field.getKeyNode() instanceof ScalarNode key) {
        object.set(key.getValue(), value);
      }
    }
    return object;
  }
}
