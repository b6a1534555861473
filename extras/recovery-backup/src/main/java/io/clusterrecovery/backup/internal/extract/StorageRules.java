package io.clusterrecovery.backup.internal.extract;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterrecovery.etcd.internal.shared.risks.Resource;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Keeps a written object from erasing the storage that it stands for. A controller carries out the
 * policy of a volume as soon as its claim is missing or has another UID ({@code syncVolume} in
 * Kubernetes' {@code pv_controller.go}). A VolumeSnapshotContent has a policy of the same kind
 * (kubernetes-csi.github.io/docs/api/volume-snapshot.html).
 */
final class StorageRules {
  private static final Map<String, String> POLICY_FIELDS =
      Resource.STORAGE.stream()
          .collect(Collectors.toMap(Resource::plural, kind -> kind.policyField().orElseThrow()));

  private StorageRules() {}

  static boolean isStorage(ObjectId id) {
    return POLICY_FIELDS.containsKey(id.kind()) || id.is(ObjectId.VOLUME_SNAPSHOTS);
  }

  /** Changes a policy that erases data to {@code Retain}, and returns the former one. */
  static Optional<String> retain(ObjectId id, ObjectNode object) {
    String field = POLICY_FIELDS.get(id.kind());
    if (field != null && object.path("spec") instanceof ObjectNode spec) {
      String former = spec.path(field).asText();
      if (Resource.ERASING.contains(former)) {
        spec.put(field, "Retain");
        return Optional.of(former);
      }
    }
    return Optional.empty();
  }
}
