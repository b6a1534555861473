package io.clusterrecovery.backup.internal.collect;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterrecovery.backup.internal.archive.MasterFile;
import io.clusterrecovery.etcd.EncryptedBy;
import io.clusterrecovery.etcd.HostComponent;
import io.clusterrecovery.internal.shared.master.MasterPaths;
import io.clusterrecovery.internal.shared.master.MasterSetUp;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The things that a recovery needs and a backup cannot hold: pure functions of the files that were
 * read.
 */
public final class Gaps {

  private Gaps() {}

  /** {@return the gaps of any platform} */
  public static List<String> of(List<MasterFile> files) {
    return encryptionConfigurations(files)
        .flatMap(tree -> tree.findValues("kms").stream())
        .map(kms ->
            "The backup cannot hold the key of the KMS plugin '%s'. Without that key, the objects that it encrypts are lost."
                .formatted(kms.path("name").asText()))
        .distinct()
        .toList();
  }

  /** {@return the gaps of a cluster that kubeadm has made} */
  public static List<String> ofKubeadm(List<MasterFile> files, Optional<String> configuration) {
    List<String> gaps = new ArrayList<>();
    String folder = certificates(configuration);
    List<String> missing =
        MasterSetUp.IDENTITY.stream()
            .map(name -> folder + "/" + name)
            .filter(path -> files.stream().noneMatch(file -> file.path().equals(path)))
            .toList();
    if (!missing.isEmpty()) {
      gaps.add(
          "The backup lacks %s, as with an external CA. A recovery on empty hosts needs that from you."
              .formatted(String.join(", ", missing)));
    }
    if (configuration.isEmpty()) {
      gaps.add(
          "The backup lacks kubeadm's ClusterConfiguration, because the ConfigMap kube-system/kubeadm-config could not be read. A recovery on empty hosts needs it from you.");
    }
    if (files.stream()
        .map(MasterFile::host)
        .distinct()
        .noneMatch(host ->
            hasControlPlane(files.stream().filter(file -> file.host().equals(host)).toList()))) {
      gaps.add(
          "No master has all four manifests of the control plane in %s, so the backup cannot be restored on empty hosts."
              .formatted(Components.MANIFESTS));
    }
    return gaps;
  }

  /** {@return whether a master's files have kubeadm's four pods} */
  public static boolean hasControlPlane(List<MasterFile> files) {
    return Components.pods(files).stream()
        .map(HostComponent::name)
        .toList()
        .containsAll(MasterSetUp.CONTROL_PLANE);
  }

  /** {@return kubeadm's folder for certificates} */
  public static String certificates(Optional<String> configuration) {
    return configuration
        .flatMap(YamlText::parse)
        .map(tree -> tree.path("certificatesDir").asText().replaceFirst("/+$", ""))
        .filter(MasterPaths::isPlain)
        .orElse("/etc/kubernetes/pki");
  }

  /** {@return the keys that a snapshot's objects are encrypted by, and that no file names} */
  public static List<EncryptedBy> missingKeys(List<EncryptedBy> used, List<MasterFile> files) {
    return used.stream()
        .filter(each -> !each.provider().equals("identity"))
        .filter(each ->
            encryptionConfigurations(files)
                .flatMap(tree -> tree.findValues(each.provider()).stream())
                .noneMatch(provider -> provider.findValuesAsText("name").contains(each.key())))
        .toList();
  }

  /** {@return the API servers' encryption configurations among the files} */
  public static Stream<JsonNode> encryptionConfigurations(List<MasterFile> files) {
    return files.stream()
        .map(MasterFile::text)
        .filter(text -> text.contains("EncryptionConfig"))
        .flatMap(text -> YamlText.parse(text).stream());
  }
}
