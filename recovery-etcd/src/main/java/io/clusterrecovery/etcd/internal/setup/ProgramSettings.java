package io.clusterrecovery.etcd.internal.setup;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.internal.host.FileContent;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * All settings of a program: its flags and variables, and the content of the configuration file and
 * the kubeconfigs that they name.
 *
 * @param all flags first, because they count most
 * @param invalid the settings whose file has text, and is no YAML object
 */
public record ProgramSettings(
    Invocation invocation, List<ProgramSetting> all, List<ProgramSetting> invalid) {
  private static final ObjectMapper YAML = new ObjectMapper(new YAMLFactory());

  /** Reads the files that have further settings. Changes nothing. */
  public static ProgramSettings read(RemoteHost host, Invocation program) {
    Invocation whole = program.withSourcedFiles(host);
    return of(whole, path -> whole.read(host, path).map(FileContent::text));
  }

  /**
   * {@return the settings}
   *
   * @param files reads a file by the program's path for it
   */
  public static ProgramSettings of(Invocation program, Function<String, Optional<String>> files) {
    List<ProgramSetting> all = new ArrayList<>();
    new TreeMap<>(program.flags())
        .forEach((flag, value) -> all.add(new ProgramSetting("--" + flag, value, "")));
    new TreeMap<>(program.environment())
        .entrySet().stream()
            .filter(variable -> variable.getKey().startsWith("ETCD_"))
            .forEach(variable ->
                all.add(new ProgramSetting(variable.getKey(), variable.getValue(), "")));
    List<ProgramSetting> invalid = new ArrayList<>();
    Set<String> read = new HashSet<>();
    // The list grows: a configuration file can name a kubeconfig.
    for (int i = 0; i < all.size(); i++) {
      ProgramSetting setting = all.get(i);
      if (namesSettings(setting) && read.add(setting.value())) {
        files
            .apply(setting.value())
            .filter(text -> !text.isBlank())
            .ifPresent(text ->
                parse(text)
                    .ifPresentOrElse(
                        document -> all.addAll(contentOf(setting, document)),
                        () -> invalid.add(setting)));
      }
    }
    return new ProgramSettings(program, List.copyOf(all), List.copyOf(invalid));
  }

  /** {@return the setting that counts for one of these flags} */
  public Optional<ProgramSetting> find(String... flags) {
    return all.stream().filter(one -> one.is(flags) && !one.value().isEmpty()).findFirst();
  }

  /** {@return only the settings from one file} */
  public ProgramSettings in(String file) {
    return new ProgramSettings(
        invocation, all.stream().filter(one -> one.file().equals(file)).toList(), List.of());
  }

  /** {@return only the settings from the same section or list entry as this one} */
  public ProgramSettings beside(ProgramSetting setting) {
    return new ProgramSettings(
        invocation,
        in(setting.file()).all.stream()
            .filter(one -> one.section().equals(setting.section()))
            .toList(),
        List.of());
  }

  private static boolean namesSettings(ProgramSetting setting) {
    return isKubeconfig(setting)
        || (setting.file().isEmpty()
            && setting.is("config", "config-file", "openshift-config")
            && !setting.value().matches(".*\\.toml|.*crio.*"));
  }

  private static boolean isKubeconfig(ProgramSetting setting) {
    return setting.key().endsWith("kubeconfig");
  }

  private static Optional<JsonNode> parse(String text) {
    try {
      return Optional.of(YAML.readTree(text)).filter(JsonNode::isObject);
    } catch (JsonProcessingException e) {
      return Optional.empty();
    }
  }

  private static List<ProgramSetting> contentOf(ProgramSetting naming, JsonNode document) {
    String file = naming.value();
    if (naming.is("config-file")) {
      return ConfigFile.parse(document.toString()).stream()
          .flatMap(etcd -> new TreeMap<>(etcd.values()).entrySet().stream())
          .map(entry -> new ProgramSetting(entry.getKey(), entry.getValue(), file))
          .toList();
    }
    if (!isKubeconfig(naming)) {
      return fields(document, file, "").toList();
    }
    JsonNode context = entry(document, "context", document.path("current-context"));
    return Stream.of("cluster", "user")
        .flatMap(kind -> fields(entry(document, kind, context.path(kind)), file, "/" + kind))
        .map(ProgramSettings::resolved)
        .toList();
  }

  /** A kubeconfig's paths begin in its folder (client-go, {@code clientcmd.ResolveLocalPaths}). */
  private static ProgramSetting resolved(ProgramSetting setting) {
    boolean relative =
        setting.is("certificate-authority", "client-certificate", "client-key", "tokenFile")
            && setting.value().matches("[^/].*");
    return relative
        ? new ProgramSetting(
            setting.name(),
            setting.file().replaceFirst("[^/]*$", "") + setting.value(),
            setting.file(),
            setting.section())
        : setting;
  }

  private static JsonNode entry(JsonNode kubeconfig, String kind, JsonNode name) {
    return kubeconfig
        .path(kind + "s")
        .valueStream()
        .filter(entry -> entry.path("name").equals(name))
        .map(entry -> entry.path(kind))
        .findFirst()
        .orElseGet(YAML::createObjectNode);
  }

  private static Stream<ProgramSetting> fields(JsonNode object, String file, String section) {
    return object
        .propertyStream()
        .flatMap(field -> leaves(field.getKey(), field.getValue(), file, section));
  }

  private static Stream<ProgramSetting> leaves(
      String name, JsonNode node, String file, String section) {
    String below = section + "/" + name;
    if (node.isObject()) {
      return fields(node, file, below);
    }
    if (node.path(0).isContainerNode()) {
      return IntStream.range(0, node.size())
          .boxed()
          .flatMap(i -> fields(node.get(i), file, below + "/" + i));
    }
    String value =
        node.isArray()
            ? node.valueStream().map(JsonNode::asText).collect(Collectors.joining(","))
            : node.asText("");
    return Stream.of(new ProgramSetting(name, value, file, section));
  }
}
