package io.clusterrecovery.etcd.internal.platform.openshift4;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import io.clusterrecovery.etcd.EncryptedBy;
import io.clusterrecovery.etcd.internal.setup.EncryptionConfig;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A revision of the API server's pod, with the names of the keys of etcd encryption that it has.
 *
 * <p>The pod mounts the revision's folder. The flag {@code encryption-provider-config} is under
 * {@code apiServerArguments} in the file that {@code --openshift-config} names
 * (github.com/openshift/cluster-kube-apiserver-operator e9bc90906, {@code
 * bindata/assets/kube-apiserver/pod.yaml} and the vendored {@code observe_encryption_config.go}).
 *
 * @param folder its folder on a master
 * @param keys the names of its keys; none without encryption, or if its files cannot be read
 */
record ApiServerRevision(String folder, EncryptionConfig keys) {
  static final String MANIFEST = "kube-apiserver-pod.yaml";
  static final String RESOURCES = "/etc/kubernetes/static-pod-resources";
  static final String CONFIG = "/configmaps/config/config.yaml";
  static final String KEYS = "/secrets/encryption-config/encryption-config";
  static final Pattern FOLDER = Pattern.compile(RESOURCES + "/kube-apiserver-pod-\\d+");

  private static final ObjectMapper YAML = new ObjectMapper(new YAMLFactory());

  /**
   * {@return the revision that a manifest mounts, if it mounts one}
   *
   * @param files reads a file by its path on the master
   */
  static Optional<ApiServerRevision> of(byte[] manifest, Function<String, Optional<byte[]>> files) {
    Matcher found = FOLDER.matcher(new String(manifest, UTF_8));
    if (!found.find()) {
      return Optional.empty();
    }
    String folder = found.group();
    EncryptionConfig keys =
        files
            .apply(folder + CONFIG)
            .flatMap(ApiServerRevision::flag)
            .flatMap(inPod -> files.apply(inPod.replace(RESOURCES, folder)))
            .flatMap(EncryptionConfig::parse)
            .orElse(EncryptionConfig.NONE);
    return Optional.of(new ApiServerRevision(folder, keys));
  }

  private static Optional<String> flag(byte[] config) {
    try {
      return Optional.of(
              YAML.readTree(config).at("/apiServerArguments/encryption-provider-config/0").asText())
          .filter(path -> !path.isEmpty());
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** {@return those of the keys that this revision does not have} */
  List<EncryptedBy> lacking(List<EncryptedBy> used) {
    return used.stream().filter(each -> !keys.names(each)).toList();
  }

  /** {@return its name and its keys, for people} */
  String describe() {
    return "%s with %s"
        .formatted(
            folder.substring(folder.lastIndexOf('/') + 1),
            keys.isEmpty() ? "no encryption keys" : "the keys " + keys.describe());
  }
}
