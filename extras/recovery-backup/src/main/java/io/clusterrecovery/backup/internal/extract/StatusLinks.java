package io.clusterrecovery.backup.internal.extract;

import static io.clusterrecovery.backup.internal.extract.JsonTrees.ensureObject;
import static io.clusterrecovery.backup.internal.extract.JsonTrees.objectsIn;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Handles the kinds whose only link to their data is in {@code status}, which a new object cannot
 * have.
 */
final class StatusLinks {

  private StatusLinks() {}

  /** Moves the link into {@code spec}, or returns the end of a sentence about its loss. */
  static Optional<String> keep(ObjectId id, ObjectNode object) {
    return switch (id.kind()) {
      case ObjectId.VOLUME_SNAPSHOTS ->
          bind(object, "/status/boundVolumeSnapshotContentName", "volumeSnapshotContentName");
      case ObjectId.SNAPSHOT_CONTENTS -> bind(object, "/status/snapshotHandle", "snapshotHandle");
      case "volumegroupsnapshots.groupsnapshot.storage.k8s.io" ->
          checkSource(object, "volumeGroupSnapshotContentName");
      case "volumegroupsnapshotcontents.groupsnapshot.storage.k8s.io" ->
          checkSource(object, "groupSnapshotHandles");
      case "imagestreams" -> dropStoredImages(id, object);
      default -> Optional.empty();
    };
  }

  /**
   * Writes the pre-provisioned form: see {@code getPreprovisionedContentFromStore} in
   * kubernetes-csi/external-snapshotter.
   */
  private static Optional<String> bind(ObjectNode object, String link, String source) {
    if (!object.at(link).asText().isEmpty()) {
      ensureObject(object, "spec").putObject("source").set(source, object.at(link));
    }
    return checkSource(object, source);
  }

  private static Optional<String> checkSource(JsonNode object, String source) {
    return object.at("/spec/source").has(source)
        ? Optional.empty()
        : Optional.of(
            "is written without a link to stored data, so it would take a new snapshot of today's disk. Set spec.source.%s, or delete it from the file"
                .formatted(source));
  }

  /**
   * A new stream has no images, and is refused if a tag names an image that its source lacks
   * (openshift-apiserver, {@code registry/imagestream/strategy.go}).
   */
  private static Optional<String> dropStoredImages(ObjectId id, ObjectNode stream) {
    Map<String, String> lost = new TreeMap<>();
    String imported = stream.at("/spec/dockerImageRepository").asText();
    for (JsonNode tag : stream.at("/status/tags")) {
      String image = tag.at("/items/0/dockerImageReference").asText();
      if (!tag.path("items").isEmpty() && (imported.isEmpty() || !image.startsWith(imported))) {
        lost.put(tag.path("tag").asText(), image);
      }
    }
    for (ObjectNode tag : objectsIn(stream.path("spec"), "tags").toList()) {
      String name = tag.path("name").asText();
      if (tag.at("/from/kind").asText().equals("ImageStreamImage")
          && List.of("", id.namespace()).contains(tag.at("/from/namespace").asText())) {
        lost.putIfAbsent(name, tag.remove("from").path("name").asText());
      } else if (tag.has("from") && !isPushedOver(id, tag, lost.getOrDefault(name, ""))) {
        lost.remove(name);
      }
    }
    return lost.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "is written without the images of these tags: %s. Build, push or tag them again"
                .formatted(
                    lost.entrySet().stream()
                        .map(tag -> "%s (%s)".formatted(tag.getKey(), tag.getValue()))
                        .collect(Collectors.joining(", "))));
  }

  /** {@return whether an imported tag has since got an image of the stream's own repository} */
  private static boolean isPushedOver(ObjectId id, JsonNode tag, String image) {
    String repository = id.namespace() + "/" + id.name();
    return tag.at("/from/kind").asText().equals("DockerImage")
        && image.contains("/" + repository + "@")
        && !tag.at("/from/name").asText().contains(repository);
  }

  /** {@return whether an ImageStream is refused until another one exists} */
  static boolean needsOtherStream(ObjectId id, JsonNode stream) {
    return objectsIn(stream.path("spec"), "tags")
        .map(tag -> tag.path("from"))
        .anyMatch(from ->
            from.path("kind").asText().startsWith("ImageStream")
                && (from.path("name").asText().matches("(?!" + Pattern.quote(id.name()) + ":).*:.*")
                    || !List.of("", id.namespace()).contains(from.path("namespace").asText())));
  }
}
