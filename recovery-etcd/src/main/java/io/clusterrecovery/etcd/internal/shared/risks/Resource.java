package io.clusterrecovery.etcd.internal.shared.risks;

import static io.clusterrecovery.etcd.internal.shared.risks.Field.flag;
import static io.clusterrecovery.etcd.internal.shared.risks.Field.inline;
import static io.clusterrecovery.etcd.internal.shared.risks.Field.message;
import static io.clusterrecovery.etcd.internal.shared.risks.Field.messages;
import static io.clusterrecovery.etcd.internal.shared.risks.Field.text;
import static io.clusterrecovery.etcd.internal.shared.risks.Field.texts;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The kinds of objects that the rules read. The fields' numbers are those of {@code
 * generated.proto} in k8s.io/api and k8s.io/apimachinery.
 */
public enum Resource {
  VOLUME("persistentvolumes", "volume"),
  CLAIM("persistentvolumeclaims", "claim"),
  SNAPSHOT_CONTENT("volumesnapshotcontents.snapshot.storage.k8s.io", "VolumeSnapshotContent"),
  VOLUME_SNAPSHOT("volumesnapshots.snapshot.storage.k8s.io", "VolumeSnapshot"),
  GROUP_SNAPSHOT_CONTENT(
      "volumegroupsnapshotcontents.groupsnapshot.storage.k8s.io", "VolumeGroupSnapshotContent"),
  GROUP_SNAPSHOT("volumegroupsnapshots.groupsnapshot.storage.k8s.io", "VolumeGroupSnapshot"),
  NAMESPACE("namespaces", "namespace"),
  POD("pods", "pod"),
  ATTACHMENT("volumeattachments", "VolumeAttachment"),
  NODE("nodes", "Node"),
  /** Only the one in which the Cluster Autoscaler reports. */
  AUTOSCALER_STATUS("configmaps", "ConfigMap"),
  NODE_POOL("nodepools.karpenter.sh", "NodePool"),
  NODE_CLAIM("nodeclaims.karpenter.sh", "NodeClaim"),
  MACHINE_CLASS("machineclasses.machine.sapcloud.io", "MachineClass"),
  MACHINE("machines.machine.sapcloud.io", "Machine"),
  ROLE_BINDING("rolebindings", "RoleBinding"),
  CLUSTER_ROLE_BINDING("clusterrolebindings", "ClusterRoleBinding"),
  SERVICE_ACCOUNT("serviceaccounts", "ServiceAccount"),
  SECRET("secrets", "Secret");

  /** The kinds that stand for storage, and have a {@link #policyField}. */
  public static final List<Resource> STORAGE =
      List.of(VOLUME, SNAPSHOT_CONTENT, GROUP_SNAPSHOT_CONTENT);

  /** The policies with which a controller erases storage. */
  public static final Set<String> ERASING = Set.of("Delete", "Recycle");

  private static final List<Resource> ALL = List.of(values());

  private final String plural;
  private final String word;

  Resource(String plural, String word) {
    this.plural = plural;
    this.word = word;
  }

  /** {@return the resource of a snapshot's entry, if the rules read it} */
  static Optional<Resource> of(String kind, String name) {
    return ALL.stream()
        .filter(one -> one.plural.equals(kind))
        .filter(
            one -> one != AUTOSCALER_STATUS || name.equals("kube-system/cluster-autoscaler-status"))
        .findFirst();
  }

  /** {@return its name for kubectl, which a snapshot's entries have too} */
  public String plural() {
    return plural;
  }

  String word() {
    return word;
  }

  /** {@return the part of a key between the cluster's prefix and the name} */
  String folder() {
    String[] parts = plural.split("\\.", 2);
    return "/"
        + (this == NODE ? "minions" : parts.length > 1 ? parts[1] + "/" + parts[0] : plural)
        + "/";
  }

  /** {@return the field of {@code spec} that lets a controller erase the storage} */
  public Optional<String> policyField() {
    return switch (this) {
      case VOLUME -> Optional.of("persistentVolumeReclaimPolicy");
      case SNAPSHOT_CONTENT, GROUP_SNAPSHOT_CONTENT -> Optional.of("deletionPolicy");
      default -> Optional.empty();
    };
  }

  /** {@return the kind of object that holds such storage, as a claim holds its volume} */
  Resource holder() {
    return switch (this) {
      case VOLUME -> CLAIM;
      case SNAPSHOT_CONTENT -> VOLUME_SNAPSHOT;
      case GROUP_SNAPSHOT_CONTENT -> GROUP_SNAPSHOT;
      default -> throw new IllegalStateException(this + " is no storage");
    };
  }

  /** {@return the field of {@code spec} that names the {@link #holder}} */
  String holderField() {
    return switch (holder()) {
      case VOLUME_SNAPSHOT -> "volumeSnapshotRef";
      case GROUP_SNAPSHOT -> "volumeGroupSnapshotRef";
      default -> "claimRef";
    };
  }

  List<Field> fields() {
    Field metadata =
        message(
            1,
            "metadata",
            text(5, "uid"),
            flag(9, "deletionTimestamp"),
            messages(13, "ownerReferences", text(1, "kind"), text(3, "name"), text(4, "uid")));
    return Stream.concat(Stream.of(metadata), ownFields().stream()).toList();
  }

  private List<Field> ownFields() {
    return switch (this) {
      case VOLUME ->
          List.of(
              message(
                  2,
                  "spec",
                  inline(
                      2,
                      message(2, "awsElasticBlockStore", text(1, "volumeID")),
                      message(22, "csi", text(2, "volumeHandle"))),
                  texts(3, "accessModes"),
                  reference(4, "claimRef"),
                  text(5, "persistentVolumeReclaimPolicy")));
      case CLAIM -> List.of(message(2, "spec", text(3, "volumeName")));
      case SNAPSHOT_CONTENT, GROUP_SNAPSHOT_CONTENT ->
          List.of(
              message(0, "spec", reference(0, holderField()), text(0, "deletionPolicy")),
              message(
                  0, "status", text(0, "snapshotHandle"), text(0, "volumeGroupSnapshotHandle")));
      case POD -> {
        Field claim =
            message(10, "persistentVolumeClaim", text(1, "claimName"), flag(2, "readOnly"));
        yield List.of(
            message(2, "spec", messages(1, "volumes", inline(2, claim)), text(10, "nodeName")),
            message(3, "status", text(1, "phase")));
      }
      case ATTACHMENT ->
          List.of(
              message(
                  2,
                  "spec",
                  message(2, "source", text(1, "persistentVolumeName")),
                  text(3, "nodeName")));
      case NODE -> List.of(message(2, "spec", text(3, "providerID")));
      case NODE_CLAIM -> List.of(message(0, "status", text(0, "providerID")));
      case ROLE_BINDING, CLUSTER_ROLE_BINDING ->
          List.of(
              messages(2, "subjects", text(1, "kind"), text(3, "name"), text(4, "namespace")),
              message(3, "roleRef", text(2, "kind"), text(3, "name")));
      case SECRET -> List.of(text(3, "type"));
      default -> List.of();
    };
  }

  private static Field reference(int number, String name) {
    return message(number, name, text(2, "namespace"), text(3, "name"), text(4, "uid"));
  }
}
