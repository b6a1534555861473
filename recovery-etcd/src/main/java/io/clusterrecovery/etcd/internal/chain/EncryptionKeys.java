package io.clusterrecovery.etcd.internal.chain;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import io.clusterrecovery.internal.shared.Sha256;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The keys of an {@code EncryptionConfiguration}, with digests in place of their secrets. The first
 * key of a resource writes, and all of them read (k8s.io/apiserver,
 * pkg/server/options/encryptionconfig).
 */
record EncryptionKeys(Map<String, List<String>> byResource) {
  static final EncryptionKeys NONE = new EncryptionKeys(Map.of());
  private static final ObjectMapper YAML = new ObjectMapper(new YAMLFactory());
  private static final String PLAIN = "identity";

  /** {@return the keys; empty if the text is no such configuration} */
  static Optional<EncryptionKeys> parse(String text) {
    Map<String, List<String>> keys = new LinkedHashMap<>();
    try {
      for (JsonNode entry : YAML.readTree(text).path("resources")) {
        List<String> own =
            entry
                .path("providers")
                .valueStream()
                .flatMap(JsonNode::propertyStream)
                .flatMap(provider -> keysOf(provider.getKey(), provider.getValue()))
                .toList();
        entry
            .path("resources")
            .forEach(
                resource ->
                    keys.computeIfAbsent(resource.asText(), any -> new ArrayList<>()).addAll(own));
      }
    } catch (JsonProcessingException e) {
      return Optional.empty();
    }
    return Optional.of(new EncryptionKeys(keys)).filter(any -> !keys.isEmpty());
  }

  private static Stream<String> keysOf(String provider, JsonNode settings) {
    if (!settings.isObject()) {
      return Stream.empty();
    }
    return switch (provider) {
      case PLAIN -> Stream.of(PLAIN);
      case "kms" -> Stream.of("kms:" + settings.path("name").asText());
      default ->
          settings
              .path("keys")
              .valueStream()
              .map(
                  key ->
                      "%s:%s:%s"
                          .formatted(
                              provider,
                              key.path("name").asText(),
                              Sha256.hex(key.path("secret").asText().getBytes(UTF_8), 8)));
    };
  }

  List<String> of(String resource) {
    return Stream.of(resource, "*." + resource.replaceFirst("^[^.]*\\.?", ""), "*.*")
        .flatMap(name -> Stream.ofNullable(byResource.get(name)))
        .findFirst()
        .orElse(List.of(PLAIN));
  }
}
