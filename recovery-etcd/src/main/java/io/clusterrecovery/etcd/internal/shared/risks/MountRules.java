package io.clusterrecovery.etcd.internal.shared.risks;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds disks that are in use where the older state does not know it. */
record MountRules(ClusterState then, ClusterState now) {
  private static final String NODE = "/spec/nodeName";

  Stream<Risk> find() {
    return Stream.concat(findAttachments(), findSecondWriters());
  }

  /** {@code Detach} in Kubernetes' {@code csi_attacher.go} takes a missing attachment for done. */
  private Stream<Risk> findAttachments() {
    return now.all(Resource.ATTACHMENT).stream()
        .filter(one -> !then.has(one.ref()))
        .map(one ->
            new Risk(
                Risk.Type.ATTACHED,
                one.ref(),
                one.isUnreadable()
                    ? ""
                    : "volume %s on %s"
                        .formatted(one.text("/spec/source/persistentVolumeName"), one.text(NODE))));
  }

  /**
   * A kubelet starts a pod that has come back at once, while a pod that has vanished gets its whole
   * grace period ({@code deletePod} in {@code kubelet.go}).
   */
  private Stream<Risk> findSecondWriters() {
    Map<ObjectRef, List<Item>> writers = new HashMap<>();
    for (Item pod : now.all(Resource.POD)) {
      if (runs(pod) && !then.hasSame(pod)) {
        volumesOf(pod, now)
            .forEach(volume -> writers.computeIfAbsent(volume, _ -> new ArrayList<>()).add(pod));
      }
    }
    return then.all(Resource.POD).stream()
        .filter(old -> runs(old) && !old.isBeingDeleted() && !now.hasSame(old))
        .flatMap(old -> findSecondWriter(old, writers).stream());
  }

  /** Pods of different names may be meant to share a volume that allows many writers. */
  private Optional<Risk> findSecondWriter(Item old, Map<ObjectRef, List<Item>> writers) {
    for (ObjectRef volume : volumesOf(old, then)) {
      for (Item pod : writers.getOrDefault(volume, List.of())) {
        if (pod.ref().equals(old.ref()) || !allowsManyWriters(volume)) {
          String evidence =
              "on %s, while %s has %s on %s"
                  .formatted(
                      old.text(NODE),
                      pod.ref().equals(old.ref()) ? "its successor" : pod.ref().name(),
                      volume,
                      pod.text(NODE));
          return Optional.of(new Risk(Risk.Type.MOUNTED_TWICE, old.ref(), evidence));
        }
      }
    }
    return Optional.empty();
  }

  private boolean allowsManyWriters(ObjectRef volume) {
    return then.find(volume).stream()
        .flatMap(one -> one.list("/spec/accessModes").stream())
        .anyMatch(mode -> mode.asText().equals("ReadWriteMany"));
  }

  private static boolean runs(Item pod) {
    return !pod.text(NODE).isEmpty()
        && !Set.of("Succeeded", "Failed").contains(pod.text("/status/phase"));
  }

  private static List<ObjectRef> volumesOf(Item pod, ClusterState state) {
    ObjectRef ref = pod.ref();
    return pod.list("/spec/volumes").stream()
        .map(volume -> volume.path("persistentVolumeClaim"))
        .filter(source -> source.has("claimName") && !source.path("readOnly").asBoolean())
        .map(source -> ref.namespace() + "/" + source.path("claimName").asText())
        .flatMap(claim -> state.find(ref.beside(Resource.CLAIM, claim)).stream())
        .map(claim -> claim.text("/spec/volumeName"))
        .filter(volume -> !volume.isEmpty())
        .map(volume -> ref.beside(Resource.VOLUME, volume))
        .toList();
  }
}
