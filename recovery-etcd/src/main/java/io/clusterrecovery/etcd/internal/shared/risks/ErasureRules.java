package io.clusterrecovery.etcd.internal.shared.risks;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds storage that would be erased although somebody has kept it since.
 *
 * <p>A volume is released once its claim is missing or has another UID, and then only its policy
 * counts ({@code syncVolume} and {@code reclaimVolume} in Kubernetes' {@code pv_controller.go};
 * {@code shouldDelete} in sig-storage-lib-external-provisioner). A VolumeSnapshotContent depends on
 * its VolumeSnapshot likewise, and so does a group's content (kubernetes-csi/external-snapshotter).
 */
final class ErasureRules {

  private final ClusterState then;
  private final Optional<ClusterState> newer;
  private final Map<String, List<Item>> newerByDisk = new HashMap<>();

  ErasureRules(ClusterState then, Optional<ClusterState> newer) {
    this.then = then;
    this.newer = newer;
    newer.stream()
        .flatMap(ErasureRules::storageOf)
        .filter(item -> !diskOf(item).isEmpty())
        .forEach(
            item -> newerByDisk.computeIfAbsent(diskOf(item), _ -> new ArrayList<>()).add(item));
  }

  Stream<Risk> find() {
    return Stream.concat(
        storageOf(then).flatMap(old -> judge(old).stream()),
        newer.stream().flatMap(this::findDeletions));
  }

  private static Stream<Item> storageOf(ClusterState state) {
    return Resource.STORAGE.stream().flatMap(resource -> state.all(resource).stream());
  }

  private Optional<Risk> judge(Item old) {
    if (old.isUnreadable()) {
      boolean mayDiffer =
          newer
              .map(now -> now.has(old.ref()) && !now.find(old.ref()).get().equals(old))
              .orElse(true);
      return Optional.of(new Risk(Risk.Type.UNREADABLE, old.ref(), "")).filter(_ -> mayDiffer);
    }
    if (!old.erases()) {
      return Optional.empty();
    }
    return (newer.isEmpty() ? whyDoomed(old, then) : whyKept(old, newer.get()))
        .map(why -> new Risk(Risk.Type.ERASED, old.ref(), why));
  }

  /** A disk can have come back under another volume's name. */
  private Optional<String> whyKept(Item old, ClusterState now) {
    return Stream.concat(
            now.find(old.ref()).stream(), newerByDisk.getOrDefault(diskOf(old), List.of()).stream())
        .flatMap(self -> whyKept(old, self, now).stream())
        .findFirst();
  }

  private Optional<String> whyKept(Item old, Item self, ClusterState now) {
    if (!self.ref().equals(old.ref())) {
      // Two volumes that have shared a disk all along are no news.
      return then.has(self.ref()) && now.has(old.ref())
          ? Optional.empty()
          : Optional.of("its disk is now " + self.ref());
    }
    if (self.isUnreadable()) {
      return Optional.of("its newer self is unreadable");
    }
    if (!self.erases()) {
      return Optional.of("has Retain since");
    }
    if (!claimUid(self).equals(claimUid(old))) {
      return Optional.of("has another claim since");
    }
    if (whyDoomed(self, now).isPresent()) {
      return Optional.empty();
    }
    return whyDoomed(old, then)
        .or(() ->
            Optional.of("its claim has left its owner since").filter(_ -> hasLeftOwner(old, now)));
  }

  /** A StatefulSet owns its claims while its retention policy says Delete. */
  private boolean hasLeftOwner(Item old, ClusterState now) {
    return !ownersOf(now.find(claimOf(old))).containsAll(ownersOf(then.find(claimOf(old))));
  }

  private static List<JsonNode> ownersOf(Optional<Item> claim) {
    return claim.map(one -> one.list("/metadata/ownerReferences")).orElse(List.of());
  }

  /** {@return why the controllers would release it without anybody's doing} */
  private static Optional<String> whyDoomed(Item storage, ClusterState state) {
    if (storage.isBeingDeleted()) {
      return Optional.of("is being deleted");
    }
    if (claimUid(storage).isEmpty()) {
      return Optional.empty();
    }
    ObjectRef ref = claimOf(storage);
    Optional<Item> claim = state.find(ref);
    if (claim.filter(Item::isUnreadable).isPresent()) {
      return Optional.of(ref + " is unreadable");
    }
    if (claim.filter(one -> one.uid().equals(claimUid(storage))).isEmpty()) {
      return Optional.of(ref + " is gone");
    }
    return Stream.of(claim, state.find(ref.beside(Resource.NAMESPACE, ref.namespace())))
        .flatMap(Optional::stream)
        .filter(Item::isBeingDeleted)
        .map(one -> one.ref() + " is being deleted")
        .findFirst()
        .or(() -> findEndingOwner(claim.orElseThrow(), state));
  }

  /**
   * A StatefulSet that shrinks can hand a claim to its pod, for the garbage collector
   * (pkg/controller/statefulset, {@code updateClaimOwnerRefForSetAndPod}). A pod's ephemeral claim
   * begins with the pod's name, and is meant to end with it.
   */
  private static Optional<String> findEndingOwner(Item claim, ClusterState state) {
    return claim.list("/metadata/ownerReferences").stream()
        .filter(owner -> owner.path("kind").asText().equals("Pod"))
        .map(owner -> claim.ref().namespace() + "/" + owner.path("name").asText())
        .filter(pod -> !claim.ref().name().startsWith(pod + "-"))
        .map(pod -> claim.ref().beside(Resource.POD, pod))
        .filter(pod -> state.find(pod).map(Item::isBeingDeleted).orElse(true))
        .map(pod -> "its claim ends with " + pod)
        .findFirst();
  }

  private Stream<Risk> findDeletions(ClusterState now) {
    return Stream.of(Resource.NAMESPACE, Resource.CLAIM, Resource.VOLUME)
        .flatMap(resource -> then.all(resource).stream())
        .filter(Item::isBeingDeleted)
        .filter(old -> now.find(old.ref()).filter(self -> !self.isBeingDeleted()).isPresent())
        .map(old -> new Risk(Risk.Type.DELETED, old.ref(), ""));
  }

  List<RiskRules.Rebinding> findRebindings() {
    List<RiskRules.Rebinding> all = new ArrayList<>();
    for (Item old : then.all(Resource.VOLUME)) {
      boolean held =
          then.find(claimOf(old))
              .filter(claim ->
                  claim.isUnreadable()
                      || (claim.uid().equals(claimUid(old)) && !claim.isBeingDeleted()))
              .isPresent();
      newer
          .flatMap(now -> now.find(old.ref()))
          .filter(self -> !held && !claimUid(old).isEmpty() && !claimUid(self).isEmpty())
          .filter(self -> !claimUid(self).equals(claimUid(old)))
          .ifPresent(
              self -> all.add(new RiskRules.Rebinding(old.ref(), claimUid(old), claimOf(self))));
    }
    return all;
  }

  private static ObjectRef claimOf(Item storage) {
    JsonNode claim = referenceOf(storage);
    return storage
        .ref()
        .beside(
            storage.ref().resource().holder(),
            claim.path("namespace").asText() + "/" + claim.path("name").asText());
  }

  private static String claimUid(Item storage) {
    return referenceOf(storage).path("uid").asText();
  }

  private static JsonNode referenceOf(Item storage) {
    return storage.fields().at("/spec/" + storage.ref().resource().holderField());
  }

  /** {@return the storage system's name for it; empty if the SDK knows none} */
  static String diskOf(Item storage) {
    // An in-tree volume can have its zone before the id, which the CSI driver has alone.
    String handle =
        storage.text("/spec/csi/volumeHandle")
            + storage.text("/spec/awsElasticBlockStore/volumeID").replaceFirst(".*/", "")
            + storage.text("/status/snapshotHandle")
            + storage.text("/status/volumeGroupSnapshotHandle");
    return handle.isEmpty() ? "" : storage.ref().folder() + handle;
  }
}
