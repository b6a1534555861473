package io.clusterrecovery.etcd.internal.setup;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import io.clusterrecovery.etcd.EncryptedBy;
import io.clusterrecovery.internal.shared.files.Sha256;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The names in an API server's {@code EncryptionConfiguration}; the keys themselves are left in the
 * file.
 *
 * @param keys provider and name of each key, such as {@code aescbc:key1}
 * @param plugins the endpoint of each KMS plugin, by its name
 * @param byResource the keys of each resource, with digests in place of their secrets. The first
 *     one writes, and all of them read (k8s.io/apiserver, pkg/server/options/encryptionconfig).
 */
public record EncryptionConfig(
    Set<String> keys, Map<String, String> plugins, Map<String, List<String>> byResource) {
  /** That of an API server without the file. */
  public static final EncryptionConfig NONE = new EncryptionConfig(Set.of(), Map.of(), Map.of());

  private static final String PLAIN = "identity";
  private static final ObjectMapper YAML = new ObjectMapper(new YAMLFactory());
  private static final String KMS = "kms";

  /** Copies the collections. */
  public EncryptionConfig {
    keys = Set.copyOf(keys);
    plugins = Map.copyOf(plugins);
    byResource = Collections.unmodifiableMap(new LinkedHashMap<>(byResource));
  }

  /** {@return the configuration, or nothing if the file is none} What is wrong may be secret. */
  public static Optional<EncryptionConfig> parse(byte[] file) {
    try {
      JsonNode root = YAML.readTree(file);
      return root.path("resources").isArray() ? Optional.of(of(root)) : Optional.empty();
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /**
   * Whether what is encrypted like that can be read with it, as far as names tell. A snapshot shows
   * a key's name only up to its first colon.
   */
  public boolean names(EncryptedBy used) {
    return used.provider().equals(KMS)
        ? plugins.containsKey(used.key())
        : keys.stream()
            .anyMatch(key -> (key + ":").startsWith(used.provider() + ":" + used.key() + ":"));
  }

  /** {@return the names of all keys and plugins, for people} */
  public String describe() {
    List<String> names = new ArrayList<>(keys);
    plugins.keySet().forEach(name -> names.add(KMS + ":" + name));
    return String.join(", ", names.stream().sorted().toList());
  }

  /** {@return whether it has neither a key nor a plugin} */
  public boolean isEmpty() {
    return keys.isEmpty() && plugins.isEmpty();
  }

  /** {@return the entry of {@link #byResource} that applies, also by a wildcard} */
  public List<String> keysOf(String resource) {
    return Stream.of(resource, "*." + resource.replaceFirst("^[^.]*\\.?", ""), "*.*")
        .flatMap(name -> Stream.ofNullable(byResource.get(name)))
        .findFirst()
        .orElse(List.of(PLAIN));
  }

  private static EncryptionConfig of(JsonNode root) {
    Set<String> keys = new HashSet<>();
    Map<String, String> plugins = new TreeMap<>();
    Map<String, List<String>> byResource = new LinkedHashMap<>();
    for (JsonNode resource : root.path("resources")) {
      List<String> own =
          resource
              .path("providers")
              .valueStream()
              .flatMap(JsonNode::propertyStream)
              .flatMap(provider -> digestsOf(provider.getKey(), provider.getValue()))
              .toList();
      resource
          .path("resources")
          .forEach(name ->
              byResource.computeIfAbsent(name.asText(), any -> new ArrayList<>()).addAll(own));
      for (JsonNode provider : resource.path("providers")) {
        provider
            .properties()
            .forEach(each ->
                each.getValue()
                    .path("keys")
                    .forEach(key -> keys.add(each.getKey() + ":" + key.path("name").asText())));
        JsonNode kms = provider.path(KMS);
        if (kms.isObject()) {
          plugins.put(kms.path("name").asText(), kms.path("endpoint").asText());
        }
      }
    }
    return new EncryptionConfig(keys, plugins, byResource);
  }

  private static Stream<String> digestsOf(String provider, JsonNode settings) {
    if (!settings.isObject()) {
      return Stream.empty();
    }
    return switch (provider) {
      case PLAIN -> Stream.of(PLAIN);
      case KMS -> Stream.of("kms:" + settings.path("name").asText());
      default ->
          settings
              .path("keys")
              .valueStream()
              .map(key ->
                  "%s:%s:%s"
                      .formatted(
                          provider,
                          key.path("name").asText(),
                          Sha256.hex(key.path("secret").asText().getBytes(UTF_8), 8)));
    };
  }
}
