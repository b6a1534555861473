package io.clusterrecovery.backup;

import io.clusterrecovery.Code;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.backup.internal.archive.ArchiveReader;
import io.clusterrecovery.backup.internal.archive.BackupName;
import io.clusterrecovery.backup.internal.archive.SignatureFile;
import io.clusterrecovery.etcd.KubernetesContents;
import io.clusterrecovery.internal.shared.Setting;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Decides whether a backup's origin is proven: pure functions of the site's pins and of what is in
 * the store.
 *
 * @param signers public keys
 */
record OriginProofRules(Optional<String> clusterUid, List<String> signers) {
  /** Without a site file. */
  static final OriginProofRules UNPINNED = new OriginProofRules(Optional.empty(), List.of());

  private static final Pattern UUID_FORM =
      Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");
  private static final String OWN_BACKUP =
      "Use a backup of this cluster: 'recover backup list' shows them.";
  private static final String FORCE =
      " If you know where the backup comes from, restore it with %s."
          .formatted(Setting.UNSIGNED_BACKUP);

  /**
   * The verdict on the signature file.
   *
   * @param signed its content, unless it is missing or unreadable; not trustworthy if there is a
   *     problem
   */
  record Judged(Optional<SignatureFile> signed, Optional<Refusal> problem) {}

  /**
   * {@return whether the pin is the UID of a namespace} Any other pin names an etcd without
   * Kubernetes.
   */
  boolean pinsKubernetes() {
    return clusterUid.filter(UUID_FORM.asMatchPredicate()).isPresent();
  }

  /** {@return what a signature file proves of a backup with that length} */
  Judged judge(String name, long length, Optional<byte[]> signatureFile) {
    if (signatureFile.isEmpty()) {
      return new Judged(
          Optional.empty(),
          Optional.of(
              new Refusal(
                  Code.BACKUP_UNSIGNED,
                  "The backup %s has no signature file beside it.".formatted(name),
                  "Put its file *%s%s beside it.".formatted(BackupName.SUFFIX, BackupName.SIGNATURE)
                      + FORCE)));
    }
    try {
      SignatureFile signed = SignatureFile.parse(signatureFile.get());
      return new Judged(Optional.of(signed), problem(name, length, signed));
    } catch (IllegalArgumentException e) {
      return new Judged(
          Optional.empty(), Optional.of(rejected(name, "cannot be read: " + FailureText.of(e))));
    }
  }

  /** A missing pin comes last: it can be forced, and the others cannot. */
  private Optional<Refusal> problem(String name, long length, SignatureFile signed) {
    if (!signed.isIntact()) {
      return Optional.of(rejected(name, "was changed: its signature is wrong"));
    }
    Optional<Refusal> foreign = otherCluster(name, signed.cluster());
    if (foreign.isPresent()) {
      return foreign;
    }
    if (!signers.isEmpty() && !signers.contains(signed.signer())) {
      return Optional.of(
          new Refusal(
              Code.BACKUP_SIGNATURE_REJECTED,
              "The backup %s is signed by a key that the site does not pin: %s."
                  .formatted(name, signed.signer()),
              "If that key is one of yours, add it to 'signers' in the site file's section 'backup'. If not, find out who writes to the store."));
    }
    return otherLength(name, length, signed).or(() -> unpinned(name));
  }

  /** {@return the refusal of a backup that says it is of that cluster, if the site pins another} */
  Optional<Refusal> otherCluster(String name, String uid) {
    return clusterUid
        .filter(own -> !own.equals(uid))
        .map(own ->
            new Refusal(
                Code.SNAPSHOT_OF_OTHER_CLUSTER,
                "The backup %s is of the cluster %s, but the site's clusterUid is %s."
                    .formatted(name, uid, own),
                OWN_BACKUP));
  }

  /** {@return the refusal of a backup whose snapshot does not hold the pinned cluster} */
  Optional<Refusal> otherContents(String name, KubernetesContents snapshot) {
    if (snapshot.identity().isPresent()) {
      return otherCluster(name, snapshot.identity().get().uid());
    }
    boolean mayBeEncrypted =
        snapshot.encryption().stream().anyMatch(each -> !each.provider().equals("identity"));
    return pinsKubernetes() && !mayBeEncrypted
        ? clusterUid.map(own ->
            new Refusal(
                Code.ETCD_DATA_LOST,
                "The snapshot in the backup %s has no namespace kube-system, so it does not hold the cluster %s."
                    .formatted(name, own),
                OWN_BACKUP))
        : Optional.empty();
  }

  private Optional<Refusal> unpinned(String name) {
    return clusterUid.isPresent() && !signers.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Refusal(
                Code.BACKUP_UNSIGNED,
                "Nothing proves who made the backup %s, because the site pins no signer or no cluster."
                    .formatted(name),
                "Use a site file with 'signers' and 'clusterUid' in its section 'backup'."
                    + FORCE));
  }

  /** {@return why these bytes are not the signed ones, if they are not} */
  static Optional<Refusal> otherBytes(
      String name, long length, String sha256, SignatureFile signed) {
    return otherLength(name, length, signed)
        .or(() ->
            sha256.equals(signed.sha256())
                ? Optional.empty()
                : Optional.of(
                    new Refusal(
                        Code.BACKUP_DAMAGED,
                        "The backup %s was changed: its SHA-256 is not the signed one."
                            .formatted(name),
                        ArchiveReader.ANOTHER)));
  }

  private static Optional<Refusal> otherLength(String name, long length, SignatureFile signed) {
    return length == signed.length()
        ? Optional.empty()
        : Optional.of(
            new Refusal(
                Code.BACKUP_DAMAGED,
                "The backup %s %s: it has %s bytes, and %s were signed."
                    .formatted(
                        name,
                        length < signed.length() ? "is cut short" : "was changed",
                        length,
                        signed.length()),
                ArchiveReader.ANOTHER));
  }

  /** {@return the refusal of a signature file that belongs to a backup with another name} */
  static Refusal misnamed(String name, SignatureFile signed) {
    return rejected(name, "belongs to " + signed.name());
  }

  private static Refusal rejected(String name, String how) {
    return new Refusal(
        Code.BACKUP_SIGNATURE_REJECTED,
        "The signature file of the backup %s %s.".formatted(name, how),
        ArchiveReader.ANOTHER);
  }
}
