package io.clusterrecovery.site;

import io.clusterrecovery.FailureText;
import io.clusterrecovery.site.internal.sitefile.SiteSyntax;
import java.io.StringReader;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/**
 * A map in a site file. Values are the texts that stand there: {@code no} is a text, and so is
 * {@code 010}.
 */
public final class SiteSection {
  static {
    SiteSyntax.implementBy(new Syntax());
  }

  private final Path file;
  private final Path origin;
  private final String name;
  private final int line;
  private final Map<String, NodeTuple> entries = new LinkedHashMap<>();

  /** Without a node, it is a section that the file leaves out. */
  private SiteSection(Path file, Path origin, String name, int line, @Nullable Node node) {
    this.file = file;
    this.origin = origin;
    this.name = name;
    this.line = line;
    if (node == null || isEmpty(node)) {
      return;
    }
    if (!(node instanceof MappingNode map)) {
      throw wrong(node, "%s needs keys with values, such as 'key: value'".formatted(shown()));
    }
    for (NodeTuple entry : map.getValue()) {
      if (!(entry.getKeyNode() instanceof ScalarNode key)) {
        throw wrong(entry.getKeyNode(), "a key must be a plain text");
      }
      if (entries.put(key.getValue(), entry) != null) {
        throw wrong(key, "'%s' is there twice".formatted(key.getValue()));
      }
    }
  }

  private static SiteSection parse(String text, Path file, Path origin) {
    try {
      Node node = yaml().compose(new StringReader(text));
      if (node == null || isEmpty(node)) {
        throw new InvalidSiteException(file + " is empty. 'recover init HOST' writes a site file.");
      }
      return new SiteSection(file, origin, "", 1, node);

    } catch (MarkedYAMLException e) {
      int line = e.getProblemMark() == null ? 1 : e.getProblemMark().getLine() + 1;
      throw new InvalidSiteException(
          "%s, line %s: this is not valid YAML: %s.".formatted(file, line, e.getProblem()));
    } catch (YAMLException e) {
      throw new InvalidSiteException(
          "%s is not valid YAML: %s.".formatted(file, FailureText.of(e)));
    }
  }

  private String replaceIn(String text, String key, List<String> lines) {
    NodeTuple entry = Objects.requireNonNull(entries.get(key));
    MappingNode map = (MappingNode) entry.getValueNode();
    int start = text.offsetByCodePoints(0, map.getStartMark().getIndex());
    int end = text.offsetByCodePoints(0, map.getEndMark().getIndex());
    if (text.substring(start, end).matches("(?s)(.*\\s)?&\\S.*")) {
      // Another key may use an anchor of this map, so all are written anew.
      return keys().stream()
          .map(each ->
              each + ":\n" + (each.equals(key) ? String.join("\n", lines) : yaml(each)).indent(2))
          .collect(Collectors.joining());
    }
    if (map.getFlowStyle() == DumperOptions.FlowStyle.FLOW) {
      return text.substring(0, start) + "{" + String.join(", ", lines) + "}" + text.substring(end);
    }
    // A block ends at the next key, so it includes the comments above that key.
    for (int last = text.lastIndexOf('\n', end - 1);
        last > start && text.substring(last, end).matches("(?s)\\s*(#.*)?");
        last = text.lastIndexOf('\n', end - 1)) {
      end = last;
    }
    String indent = "\n" + " ".repeat(entry.getKeyNode().getStartMark().getColumn() + 2);
    return text.substring(0, start).stripTrailing()
        + indent
        + String.join(indent, lines)
        + text.substring(end);
  }

  private SiteSection withKeyOf(String text, String key) {
    SiteSection changed = parse(text, file, origin);
    entries.forEach((other, entry) -> {
      if (!other.equals(key)) {
        changed.entries.put(other, entry);
      }
    });
    return changed;
  }

  private static Yaml yaml() {
    return new Yaml(new SafeConstructor(new LoaderOptions()));
  }

  /** Refuses keys other than these. */
  public SiteSection only(Collection<String> keys) {
    for (Map.Entry<String, NodeTuple> entry : entries.entrySet()) {
      if (!keys.contains(entry.getKey())) {
        throw wrong(
            entry.getValue().getKeyNode(),
            "'%s' is unknown %s. Valid here: %s"
                .formatted(entry.getKey(), place(), String.join(", ", new TreeSet<>(keys))));
      }
    }
    return this;
  }

  /** {@return all keys, in their order} */
  public List<String> keys() {
    return List.copyOf(entries.keySet());
  }

  /** {@return the text of a key that has to be there} */
  public String text(String key) {
    return optional(key)
        .orElseThrow(() ->
            new InvalidSiteException(
                "%s, line %s: '%s' is missing %s.".formatted(file, line, key, place())));
  }

  /** {@return the text of a key, if it is there and not empty} */
  public Optional<String> optional(String key) {
    Node value = value(key);
    if (value == null || isEmpty(value)) {
      return Optional.empty();
    }
    if (!(value instanceof ScalarNode scalar)) {
      throw wrong(value, "'%s' needs one text".formatted(key));
    }
    return Optional.of(scalar.getValue().strip()).filter(text -> !text.isEmpty());
  }

  /** {@return the texts of a list; one text counts as a list of one} */
  public List<String> texts(String key) {
    if (value(key) instanceof SequenceNode list) {
      return list.getValue().stream().map(item -> item(key, item)).toList();
    }
    return optional(key).stream().toList();
  }

  private void passEach(String key, Consumer<String> setter) {
    List<String> texts = texts(key);
    for (int i = 0; i < texts.size(); i++) {
      try {
        setter.accept(texts.get(i));
      } catch (IllegalArgumentException e) {
        throw value(key) instanceof SequenceNode list
            ? wrong(list.getValue().get(i), FailureText.of(e))
            : wrong(key, FailureText.of(e));
      }
    }
  }

  private String item(String key, Node item) {
    if (item instanceof ScalarNode scalar) {
      return scalar.getValue().strip();
    }
    throw wrong(item, "'%s' needs a list of texts".formatted(key));
  }

  /** {@return the path of a key} {@code ~} is the user's home. */
  public Optional<Path> path(String key) {
    try {
      return optional(key)
          .map(text ->
              text.equals("~") || text.startsWith("~/")
                  ? Path.of(System.getProperty("user.home") + text.substring(1))
                  : origin.toAbsolutePath().resolveSibling(text).normalize());
    } catch (InvalidPathException e) {
      boolean ascii = e.getInput().chars().allMatch(character -> character < 128);
      throw wrong(
          key,
          ascii
              ? "'%s' is not a path: %s".formatted(key, e.getReason())
              : "'%s' has characters that Java cannot use for files in this locale. Start the program with LC_ALL=C.UTF-8"
                  .formatted(key));
    }
  }

  /** {@return the URL of a key} */
  public Optional<URI> url(String key) {
    return optional(key)
        .map(text -> {
          try {
            return URI.create(text);
          } catch (IllegalArgumentException e) {
            throw wrong(key, "'%s' is not a URL".formatted(text));
          }
        });
  }

  /** {@return the port of a key, or the given one} */
  public int port(String key, int otherwise) {
    return optional(key)
        .map(text -> {
          if (text.matches("[1-9][0-9]{0,4}") && Integer.parseInt(text) <= 65_535) {
            return Integer.parseInt(text);
          }
          throw wrong(key, "'%s' is not a port, 1 to 65535".formatted(text));
        })
        .orElse(otherwise);
  }

  /** {@return the map of a key; an empty one if it is not there} */
  public SiteSection section(String key) {
    NodeTuple entry = entries.get(key);
    return new SiteSection(
        file, origin, key, entry == null ? line : line(entry.getKeyNode()), value(key));
  }

  /** {@return whether the value of a key is a map} */
  public boolean isSection(String key) {
    return value(key) instanceof MappingNode;
  }

  /** {@return the value of a key as YAML; "" if it is not there} */
  public String yaml(String key) {
    Node value = value(key);
    if (value == null || isEmpty(value)) {
      return "";
    }
    StringWriter text = new StringWriter();
    yaml().serialize(value, text);
    return text.toString();
  }

  /** {@return why the value of a key cannot be used, as an exception that names its line} */
  public InvalidSiteException wrong(String key, String problem) {
    Node value = value(key);
    return value == null
        ? new InvalidSiteException("%s, line %s: %s.".formatted(file, line, problem))
        : wrong(value, problem);
  }

  private InvalidSiteException wrong(Node node, String problem) {
    return new InvalidSiteException("%s, line %s: %s.".formatted(file, line(node), problem));
  }

  private @Nullable Node value(String key) {
    NodeTuple entry = entries.get(key);
    return entry == null ? null : entry.getValueNode();
  }

  private static boolean isEmpty(Node node) {
    return node instanceof ScalarNode scalar && scalar.getTag().equals(Tag.NULL);
  }

  private static int line(Node node) {
    return node.getStartMark().getLine() + 1;
  }

  private String place() {
    return name.isEmpty() ? "at the top level" : "in '" + name + "'";
  }

  private String shown() {
    return name.isEmpty() ? "the file" : "'" + name + "'";
  }

  @Override
  public String toString() {
    return shown() + " of " + file;
  }

  private static final class Syntax extends SiteSyntax {
    @Override
    public SiteSection parse(String text, Path file, Path origin) {
      return SiteSection.parse(text, file, origin);
    }

    @Override
    public String replaceIn(SiteSection top, String text, String key, List<String> lines) {
      return top.replaceIn(text, key, lines);
    }

    @Override
    public SiteSection withKeyOf(SiteSection top, String text, String key) {
      return top.withKeyOf(text, key);
    }

    @Override
    public void passEach(SiteSection section, String key, Consumer<String> setter) {
      section.passEach(key, setter);
    }

    @Override
    public InvalidSiteException invalid(String message) {
      return new InvalidSiteException(message);
    }
  }
}
