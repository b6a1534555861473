package io.clusterrecovery.backup.internal.extract;

import io.clusterrecovery.etcd.SnapshotEntry;
import io.clusterrecovery.etcd.internal.shared.risks.ObjectRef;

/**
 * Names an object by its key, so that it has a name even if its value is unreadable.
 *
 * @param kind the resource, such as {@code deployments} or {@code widgets.example.com}
 * @param namespace empty for an object of the whole cluster
 */
record ObjectId(String kind, String namespace, String name) {

  static final String DEFINITIONS = "customresourcedefinitions.apiextensions.k8s.io";
  static final String VOLUMES = "persistentvolumes";
  static final String CLAIMS = "persistentvolumeclaims";
  static final String API_SERVICES = "apiservices.apiregistration.k8s.io";
  static final String VOLUME_SNAPSHOTS = "volumesnapshots.snapshot.storage.k8s.io";
  static final String SNAPSHOT_CONTENTS = "volumesnapshotcontents.snapshot.storage.k8s.io";

  static ObjectId of(SnapshotEntry entry) {
    int slash = entry.name().indexOf('/');
    return new ObjectId(
        entry.kind(),
        entry.name().substring(0, Math.max(slash, 0)),
        entry.name().substring(slash + 1));
  }

  static ObjectId of(ObjectRef ref) {
    return new ObjectId(
        ref.resource().plural(),
        ref.namespace(),
        ref.name().substring(ref.name().indexOf('/') + 1));
  }

  boolean is(String resource) {
    return kind.equals(resource);
  }

  /** The key of a built-in kind has no group, except for definitions and APIServices. */
  boolean hasGroup() {
    return kind.contains(".");
  }

  @Override
  public String toString() {

    return kind + " " + (namespace.isEmpty() ? "" : namespace + "/") + name;
  }
}
