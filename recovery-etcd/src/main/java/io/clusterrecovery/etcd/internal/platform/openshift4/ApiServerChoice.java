package io.clusterrecovery.etcd.internal.platform.openshift4;

import io.clusterrecovery.Code;
import io.clusterrecovery.Plan;
import io.clusterrecovery.etcd.EncryptedBy;
import java.util.List;
import java.util.Optional;

/**
 * Which revision of the API server runs after a backup is restored, and whether it can decrypt the
 * snapshot: a pure function of what was seen.
 *
 * <p>Up to 4.17, {@code cluster-restore.sh} starts the backup's revision. Later it leaves the
 * host's. If the keys have changed since the backup, the host's revision may lack a key of the
 * snapshot, and it writes with a key that the restored operator does not know. The SDK then starts
 * the backup's revision, as the earlier scripts do.
 *
 * @param used the keys that the snapshot's objects are encrypted by
 * @param ofBackup the revision in the backup
 * @param ofHost the revision that the host runs, as it is once the script has unpacked the backup
 */
record ApiServerChoice(
    OpenShift4Release release,
    List<EncryptedBy> used,
    Optional<ApiServerRevision> ofBackup,
    Optional<ApiServerRevision> ofHost) {

  /** Whether the SDK has to put the backup's manifest in the place of the host's. */
  boolean replacesManifest() {
    return !release.restoresWholeControlPlane()
        && ofBackup.filter(revision -> revision.lacking(used).isEmpty()).isPresent()
        && keysDiffer();
  }

  void tell(String host, Plan.Builder plan) {
    boolean fromBackup = release.restoresWholeControlPlane() || replacesManifest();
    Optional<ApiServerRevision> running = fromBackup ? ofBackup : ofHost;
    List<EncryptedBy> lacking = running.map(revision -> revision.lacking(used)).orElse(used);
    if (!lacking.isEmpty()) {
      plan.refuse(
          Code.ENCRYPTION_KEY_MISSING,
          "The snapshot has objects encrypted by %s. The backup has %s, and %s."
              .formatted(
                  lacking,
                  describe(ofBackup),
                  fromBackup
                      ? "cluster-restore.sh starts the API server from the backup"
                      : host + " has " + describe(ofHost)),
          "Give the static_kuberesources_DATE.tar.gz that cluster-backup.sh wrote together with this snapshot: it has the keys. Otherwise use another backup.");
    } else if (!used.isEmpty() || replacesManifest()) {
      plan.fact(
          "API server after the restore",
          describe(running) + ", from " + (fromBackup ? "the backup" : host));
    }
    if (replacesManifest() && ofHost.isPresent()) {
      plan.warn(
          "The encryption keys have changed since the backup, so %s starts the API server of the backup. An API server on another master would write objects that the restored cluster cannot decrypt: before the restore, move %s out of %s on each other master that runs."
              .formatted(host, ApiServerRevision.MANIFEST, OpenShift4Files.MANIFESTS));
    }
  }

  private boolean keysDiffer() {
    return !ofBackup.map(ApiServerRevision::keys).equals(ofHost.map(ApiServerRevision::keys));
  }

  private static String describe(Optional<ApiServerRevision> revision) {
    return revision.map(ApiServerRevision::describe).orElse("no revision of the API server");
  }
}
