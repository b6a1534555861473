package io.clusterrecovery.k8s.internal.access;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.reader.ReaderException;

/**
 * Names the line and the cause of a kubeconfig's fault. Quotes nothing, because the file has
 * secrets.
 */
final class KubeconfigFaults {
  /** By the words of SnakeYAML's {@code ScannerImpl}, {@code ParserImpl} and {@code Composer}. */
  private static final List<Map.Entry<String, String>> AT_PROBLEM =
      List.of(
          Map.entry("(TAB)", "has a tab in place of blanks"),
          Map.entry("another document", "begins a second document"),
          Map.entry("unknown escape", "has a backslash in double quotes, which must be doubled"),
          Map.entry("escape sequence", "has a backslash in double quotes, which must be doubled"),
          Map.entry(
              "mapping values are not allowed",
              "is indented wrongly, or the line before lacks its ': '"),
          Map.entry(
              "expected <block end>", "is indented wrongly, or has text after a closing quote"));

  /** The parser notices these later than they begin. */
  private static final List<Map.Entry<String, String>> AT_CONTEXT =
      List.of(
          Map.entry("quoted scalar", "opens a quote that is not closed"),
          Map.entry("a flow", "opens a bracket that is not closed"),
          Map.entry("simple key", "lacks its ': ', or is the rest of a value that was wrapped"));

  private KubeconfigFaults() {}

  static String explain(MarkedYAMLException e) {
    return match(AT_PROBLEM, e.getProblem(), e.getProblemMark())
        .or(() -> match(AT_CONTEXT, e.getContext(), e.getContextMark()))
        .orElse(
            at(
                e.getProblemMark(),
                "is not valid YAML; a value that begins with a sign needs quotes"));
  }

  static String explain(ReaderException e, String text) {
    long line = text.substring(0, text.indexOf(e.getCodePoint()) + 1).lines().count();
    return "line %s has the control character U+%04X".formatted(line, e.getCodePoint());
  }

  private static Optional<String> match(
      List<Map.Entry<String, String>> causes, @Nullable String said, @Nullable Mark mark) {
    return causes.stream()
        .filter(cause -> String.valueOf(said).contains(cause.getKey()))
        .findFirst()
        .map(cause -> at(mark, cause.getValue()));
  }

  /**
   * {@return the first part that lacks the form of client-go's {@code clientcmd/api/v1/types.go}}
   */
  static Optional<String> findWrongForm(Node top) {
    if (!(top instanceof MappingNode)) {
      return Optional.of(
          at(
              top.getStartMark(),
              "has no key such as 'clusters:'. If the file is base64, decode it"));
    }
    return Stream.concat(
            checkText(top, "current-context"),
            Stream.of("cluster", "user", "context")
                .flatMap(kind -> value(top, kind + "s").flatMap(list -> checkList(list, kind))))
        .findFirst();
  }

  private static Stream<String> checkList(Node list, String kind) {
    return list instanceof SequenceNode entries
        ? entries.getValue().stream().flatMap(entry -> checkEntry(entry, kind))
        : Stream.of(at(list.getStartMark(), "must begin the list '%ss' with '- '".formatted(kind)));
  }

  private static Stream<String> checkEntry(Node entry, String kind) {
    if (!(entry instanceof MappingNode)) {
      return Stream.of(at(entry.getStartMark(), "needs the keys 'name' and '%s'".formatted(kind)));
    }
    return value(entry, kind)
        .flatMap(fields ->
            fields instanceof MappingNode
                ? Stream.of("cluster", "user", "namespace", "server")
                    .flatMap(key -> checkText(fields, key))
                : Stream.of(
                    at(fields.getStartMark(), "needs keys with values for '%s'".formatted(kind))));
  }

  private static Stream<String> checkText(Node map, String key) {
    return value(map, key)
        .filter(value -> !value.getTag().equals(Tag.STR))
        .map(value ->
            at(value.getStartMark(), "needs one text for '%s'; put it in quotes".formatted(key)));
  }

  private static Stream<Node> value(Node map, String key) {
    return ((MappingNode) map)
        .getValue().stream()
            .filter(
                pair -> pair.getKeyNode() instanceof ScalarNode name && name.getValue().equals(key))
            .map(NodeTuple::getValueNode)
            .filter(value -> !value.getTag().equals(Tag.NULL));
  }

  private static String at(@Nullable Mark mark, String fault) {
    return "line %s %s".formatted(mark == null ? 1 : mark.getLine() + 1, fault);
  }
}
