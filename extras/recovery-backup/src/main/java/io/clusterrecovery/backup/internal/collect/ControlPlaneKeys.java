package io.clusterrecovery.backup.internal.collect;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterrecovery.backup.internal.archive.MasterFile;
import io.clusterrecovery.backup.internal.archive.SigningKey;
import io.clusterrecovery.internal.shared.files.Sha256;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The keys among the masters' files. Changes may rest only on a backup that has today's. */
public final class ControlPlaneKeys {
  /** Stands for the backup's recipients among the masters' names. */
  private static final String RECIPIENTS = "*";

  private ControlPlaneKeys() {}

  /** {@return a fingerprint of each master's keys by its name, and one of the recipients} */
  public static Map<String, String> fingerprints(
      List<MasterFile> files, List<String> recipients, SigningKey key) {
    Map<String, String> prints = new TreeMap<>();
    prints.put(RECIPIENTS, fingerprint(recipients.stream(), key));
    files.stream()
        .collect(Collectors.groupingBy(MasterFile::host))
        .forEach((host, own) ->
            prints.put(
                host,
                fingerprint(
                    own.stream()
                        .filter(ControlPlaneKeys::isKey)
                        .map(file -> Sha256.hex(file.content().reveal())),
                    key)));
    return prints;
  }

  private static String fingerprint(Stream<String> parts, SigningKey key) {
    return key.fingerprint(
        parts.distinct().sorted().collect(Collectors.joining(" ")).getBytes(UTF_8));
  }

  /** {@return whose keys differ from those of a backup, in words} */
  public static List<String> findChanged(Map<String, String> now, Map<String, String> backup) {
    return now.keySet().stream()
        .filter(owner -> !Objects.equals(now.get(owner), backup.get(owner)))
        .map(owner -> owner.equals(RECIPIENTS) ? "the recipients" : owner)
        .sorted()
        .toList();
  }

  /**
   * {@return the files that change with a key: the keys, and the settings that name such a file}
   */
  public static List<MasterFile> watched(List<MasterFile> files) {
    return files.stream()
        .filter(file -> isKey(file) || file.text().contains("encryption-provider-config"))
        .toList();
  }

  /** A kubelet renews its own keys, and no stored object needs them. */
  private static boolean isKey(MasterFile file) {
    String text = file.text();
    return !file.path().startsWith("/var/lib/kubelet/")
        && (text.contains("PRIVATE KEY-----") || text.contains("EncryptionConfig"));
  }

  /**
   * {@return the API servers' encryption keys as {@code PROVIDER:KEY}} A provider names its keys,
   * and a KMS plugin itself (apiserver/pkg/apis/apiserver/v1/types_encryption.go).
   */
  public static Set<String> encryptionKeys(List<MasterFile> files) {
    return Gaps.encryptionConfigurations(files)
        .flatMap(tree -> tree.findValues("providers").stream())
        .flatMap(JsonNode::valueStream)
        .flatMap(JsonNode::propertyStream)
        .flatMap(provider ->
            provider.getValue().findValuesAsText("name").stream()
                .map(name -> provider.getKey() + ":" + name))
        .collect(Collectors.toUnmodifiableSet());
  }
}
