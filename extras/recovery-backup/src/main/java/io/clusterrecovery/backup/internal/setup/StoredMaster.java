package io.clusterrecovery.backup.internal.setup;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.clusterrecovery.Secret;
import io.clusterrecovery.backup.internal.archive.MasterFile;
import io.clusterrecovery.backup.internal.collect.Components;
import io.clusterrecovery.backup.internal.collect.Gaps;
import io.clusterrecovery.backup.internal.extract.StoredObject;
import io.clusterrecovery.backup.internal.extract.UnreadableValueException;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.etcd.SnapshotEntry;
import io.clusterrecovery.internal.shared.master.MasterPaths;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The set-up of kubeadm's masters as a snapshot has it: pure functions. A kubelet publishes each
 * manifest as a mirror pod (Kubernetes, {@code pkg/kubelet/pod/mirror_client.go}).
 *
 * @param objects the readable mirror pods and ConfigMaps that matter
 */
record StoredMaster(List<ObjectNode> objects) {
  private static final Pattern KEY =
      Pattern.compile(
          ".*/(pods/kube-system/.*|configmaps/kube-system/(kubeadm-config|kubelet-config.*|kube-root-ca\\.crt))");
  private static final String OF_KUBELET = "kubernetes.io/config.";

  static StoredMaster in(Snapshot snapshot) {
    List<ObjectNode> objects = new ArrayList<>();
    snapshot.forEachEntry(entry -> {
      if (KEY.matcher(entry.key()).matches()) {
        decode(entry)
            .filter(object ->
                object.has("data") || object.at("/metadata/annotations").has(OF_KUBELET + "mirror"))
            .ifPresent(objects::add);
      }
    });
    objects.sort(Comparator.comparing(object -> object.at("/metadata/name").asText()));
    return new StoredMaster(objects);
  }

  private static Optional<ObjectNode> decode(SnapshotEntry entry) {
    try {
      return Optional.of(StoredObject.decode(entry.value()).tree());
    } catch (UnreadableValueException e) {
      // The refusal for a missing object names encryption as a cause.
      return Optional.empty();
    }
  }

  /**
   * {@return the text under that key of a ConfigMap; of the newest, if their names have versions}
   */
  Optional<String> text(String key) {
    return objects.stream()
        .map(object -> object.path("data").path(key))
        .filter(JsonNode::isTextual)
        .map(JsonNode::asText)
        .reduce((one, next) -> next);
  }

  /** {@return a master with all four pods, if possible that of this name} */
  Optional<String> choose(String wanted) {
    return objects.stream()
        .map(StoredMaster::nodeOf)
        .distinct()
        .filter(node -> !node.isEmpty() && Gaps.hasControlPlane(manifests(node)))
        .min(Comparator.comparing(node -> !node.equals(wanted)));
  }

  List<MasterFile> manifests(String node) {
    return objects.stream()
        .filter(object -> nodeOf(object).equals(node))
        .map(pod -> manifest(pod.deepCopy(), node))
        .filter(file -> MasterPaths.isPlain(file.path()))
        .toList();
  }

  private static MasterFile manifest(ObjectNode pod, String node) {
    String name =
        pod.at("/metadata/name").asText().replaceFirst("-" + Pattern.quote(node) + "$", "");
    pod.remove("status");
    dropEmptyTexts(pod.path("spec"));
    pod.withObjectProperty("spec").remove("nodeName");
    pod.withObjectProperty("metadata")
        .put("name", name)
        .retain("name", "namespace", "labels", "annotations")
        .withObjectProperty("annotations")
        .properties()
        .removeIf(one -> one.getKey().startsWith(OF_KUBELET));
    return new MasterFile(
        node, Components.MANIFESTS + name + ".yaml", 0600, "root:root", Secret.of(write(pod)));
  }

  private static String nodeOf(ObjectNode object) {
    return object.at("/spec/nodeName").asText();
  }

  /** Writes in kubeadm's layout, because people and their scripts edit these files. */
  private static String write(ObjectNode pod) {
    try {
      return YAMLMapper.builder()
          .enable(
              YAMLGenerator.Feature.MINIMIZE_QUOTES,
              YAMLGenerator.Feature.ALWAYS_QUOTE_NUMBERS_AS_STRINGS)
          .disable(YAMLGenerator.Feature.SPLIT_LINES, YAMLGenerator.Feature.WRITE_DOC_START_MARKER)
          .build()
          .writeValueAsString(pod);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("a tree can be written as YAML", e);
    }
  }

  /** Protobuf stores them for all fields that are not set. */
  private static void dropEmptyTexts(JsonNode node) {
    if (node instanceof ObjectNode fields) {
      fields.properties().removeIf(field -> "".equals(field.getValue().textValue()));
    }
    node.forEach(StoredMaster::dropEmptyTexts);
  }

  @Override
  public String toString() {
    return "masters in a snapshot";
  }
}
