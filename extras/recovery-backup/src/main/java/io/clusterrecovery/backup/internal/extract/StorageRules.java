package io.clusterrecovery.backup.internal.extract;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Keeps a written object from erasing the storage that it stands for. A controller carries out the
 * policy of a volume as soon as its claim is missing or has another UID ({@code syncVolume} in
 * Kubernetes' {@code pv_controller.go}). A VolumeSnapshotContent has a policy of the same kind
 * (kubernetes-csi.github.io/docs/api/volume-snapshot.html).
 */
final class StorageRules {
  private static final Map<String, String> POLICY_FIELDS =
      Map.of(
          ObjectId.VOLUMES,
          "persistentVolumeReclaimPolicy",
          ObjectId.SNAPSHOT_CONTENTS,
          "deletionPolicy",
          "volumegroupsnapshotcontents.groupsnapshot.storage.k8s.io",
          "deletionPolicy");
  private static final Set<String> ERASING = Set.of("Delete", "Recycle");

  private StorageRules() {}

  static boolean isStorage(ObjectId id) {
    return POLICY_FIELDS.containsKey(id.kind()) || id.is(ObjectId.VOLUME_SNAPSHOTS);
  }

  /** Changes a policy that erases data to {@code Retain}, and returns the former one. */
  static Optional<String> retain(ObjectId id, ObjectNode object) {
    String field = POLICY_FIELDS.get(id.kind());
    if (field != null && object.path("spec") instanceof ObjectNode spec) {
      String former = spec.path(field).asText();
      if (ERASING.contains(former)) {
        spec.put(field, "Retain");
        return Optional.of(former);
      }
    }
    return Optional.empty();
  }
}
