package io.clusterrecovery.backup;

import static io.clusterrecovery.internal.shared.failure.Refusals.refused;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.Change;
import io.clusterrecovery.Code;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.StepFailedException;
import io.clusterrecovery.backup.internal.archive.ArchiveWriter;
import io.clusterrecovery.backup.internal.archive.BackupName;
import io.clusterrecovery.backup.internal.archive.Contents;
import io.clusterrecovery.backup.internal.archive.Envelope;
import io.clusterrecovery.backup.internal.archive.Manifest;
import io.clusterrecovery.backup.internal.archive.ScratchFile;
import io.clusterrecovery.backup.internal.archive.SignatureFile;
import io.clusterrecovery.backup.internal.archive.SigningKey;
import io.clusterrecovery.backup.internal.collect.BackupPlatform;
import io.clusterrecovery.backup.internal.collect.ControlPlaneKeys;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.client.SnapshotSaving;
import io.clusterrecovery.etcd.internal.shared.OpenShift4Snapshot;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.files.PrivateFolder;
import io.clusterrecovery.internal.shared.files.Sha256;
import io.clusterrecovery.internal.shared.threads.UnreadNotes;
import io.clusterrecovery.site.ClusterDescription;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.commons.io.output.CountingOutputStream;

/**
 * Takes a backup: etcd's snapshot, and the masters' keys, manifests and units, in one encrypted and
 * signed file.
 *
 * <ol>
 *   <li>Asks all members. The snapshot comes from a voter that passes a linearizable read; without
 *       one, from the member with the newest data, and the backup is marked as possibly stale.
 *   <li>Reads the files of each master that answers. The plan warns of what the backup cannot hold.
 *   <li>Streams the snapshot through tar, zstd and age into the store. Nothing unencrypted touches
 *       a disk, except on OpenShift, whose own script writes two files.
 *   <li>Publishes the signature file and then the backup, and finds both in the store.
 * </ol>
 *
 * <p>Immutable and thread-safe. Each run takes a new backup.
 *
 * <p>Backups of an emptied etcd would push the real ones out of the store. So the plan refuses in
 * these cases:
 *
 * <ul>
 *   <li>No member has any key, or none has the namespace {@code kube-system} with the pinned UID.
 *   <li>The members belong to different clusters of etcd, unless a restore has replaced all but
 *       one, or one has more than half of the members that answer. The others are then a gap.
 *   <li>No UID can be read, as without Kubernetes or with encrypted namespaces, and the revision is
 *       lower than that of the cluster's own newest backup. An emptied etcd passes once its
 *       revision exceeds the backup's. The backup of a restore that was rolled back does not count,
 *       nor does one whose signature file cannot be read, as in an archive storage class.
 * </ul>
 */
public final class BackupTaker implements RecoveryStep<TakenBackup> {
  private static final String NOT_COMPARED =
      "etcd's revision is not compared with that of the previous backup. ";

  private final ClusterDescription cluster;
  private final BackupSettings settings;
  private final BackupStore store;
  private final boolean lowerRevision;

  /** Adds the large files to a backup. */
  private interface LargeFiles {
    void addTo(ArchiveWriter archive) throws IOException;
  }

  BackupTaker(
      ClusterDescription cluster,
      BackupSettings settings,
      BackupStore store,
      boolean lowerRevision) {
    this.cluster = cluster;
    this.settings = settings;
    this.store = store;
    this.lowerRevision = lowerRevision;
  }

  /**
   * {@return a taker that accepts a lower revision than the previous backup's} Where no UID can be
   * read, only the revision shows that etcd has lost its data. Use this once, after a restore that
   * did not raise the revision. Shown in the plan.
   */
  public BackupTaker acceptLowerRevision() {
    return new BackupTaker(cluster, settings, store, true);
  }

  /**
   * Takes a backup now.
   *
   * @throws RefusedException if the site lacks a key or a pin, or no member has the cluster's data
   * @throws StepFailedException if the backup was not published
   */
  public TakenBackup take() {
    return RunContext.standalone().carryOut(this);
  }

  @Override
  public String operation() {
    return "take a backup";
  }

  @Override
  public Prepared<TakenBackup> prepare(RunContext run) {
    Envelope.requireZstd();
    Optional<SigningKey> key = settings.section().path("signingKey").map(SigningKey::read);
    List<String> warnings = new ArrayList<>();
    ClusterDescription present = cluster.withPresentMasters();
    present.warnings().stream()
        .filter(warning -> !cluster.warnings().contains(warning))
        .forEach(warnings::add);
    BackupObservation look =
        UnreadNotes.collect(warnings::add, () -> BackupObservation.at(present, settings));
    SenderRules rules = look.senders().rules();
    warnings.addAll(rules.warnings());
    Optional<Backup> previous =
        previous(
            present,
            run.clock().now(),
            new AbandonedBackups(present, look.senders()),
            warnings::add);
    Optional<Refusal> loss =
        previous.flatMap(backup -> rules.lossSince(backup.name(), backup.revision()));
    List<Refusal> refusals = refusals(key);
    refusals.addAll(rules.refusals());
    if (!lowerRevision) {
      loss.ifPresent(refusals::add);
    }
    if (!refusals.isEmpty()) {
      throw new RefusedException(refusals);
    }
    Contents contents =
        UnreadNotes.collect(warnings::add, () -> look.contents(run.clock().now(), previous));
    Manifest manifest = contents.manifest();
    Change change =
        Change.of(
            "backup/take", "write an encrypted backup", store.toString(), "not there", "signed");
    Plan.Builder plan =
        Plan.of(operation(), store.toString())
            .fact("cluster", manifest.cluster())
            .fact("snapshot from", manifest.member())
            .fact("encrypted to", String.join(", ", settings.recipients()))
            .note(
                "%s files of the masters; etcd is at revision %s."
                    .formatted(contents.files().size(), manifest.revision()))
            .change(change);

    loss.ifPresent(any -> plan.forced(Setting.LOWER_REVISION.toString()));
    Stream.concat(warnings.stream(), manifest.gaps().stream()).forEach(plan::warn);
    return new Prepared<>(
        plan.build(),
        acting -> {
          List<String> gaps = new ArrayList<>(manifest.gaps());
          acting.change(change, () -> write(look, contents, key.orElseThrow(), gaps, acting));
          return new TakenBackup(
              published(manifest, acting), manifest.member(), contents.files().size(), gaps);
        });
  }

  /**
   * The store may be unreadable, as a folder is before the first backup. That must not cost this
   * backup.
   */
  Optional<Backup> previous(
      ClusterDescription present,
      Instant now,
      Predicate<StoredBackup> skipped,
      Consumer<String> warn) {
    try {
      Catalog catalog = Catalog.of(store, settings.trust(), now);
      catalog.doubtsOfNewer().stream()
          .findFirst()
          .ifPresent(why -> warn.accept(NOT_COMPARED + why));
      return catalog.newestSignedExcept(skipped.or(new BackupOrigins(present, catalog)::isForeign));
    } catch (RefusedException e) {
      if (e.code() == Code.INTERRUPTED) {
        throw e;
      }
      warn.accept(NOT_COMPARED + e.found());
      return Optional.empty();
    }
  }

  /** {@return the signing key} Refuses if the site lacks a key or does not pin that one. */
  SigningKey requireKeys() {
    Optional<SigningKey> key = settings.section().path("signingKey").map(SigningKey::read);
    List<Refusal> refusals = refusals(key);
    if (!refusals.isEmpty()) {
      throw new RefusedException(refusals);
    }
    return key.orElseThrow();
  }

  private List<Refusal> refusals(Optional<SigningKey> key) {
    List<Refusal> refusals = new ArrayList<>();
    if (settings.recipients().isEmpty()) {
      refusals.add(
          new Refusal(
              Code.BACKUP_KEY_WRONG,
              "The site file names no key to encrypt to.",
              "Make one with 'age-keygen -o key.txt', and add its public key to 'recipients' in the section 'backup'. Keep key.txt away from the cluster."));
    }
    if (key.isEmpty()) {
      refusals.add(
          new Refusal(
              Code.BACKUP_UNSIGNED,
              "The site file names no key to sign with.",
              "Make one with 'openssl genpkey -algorithm ed25519 -out signing.pem', and add 'signingKey: signing.pem' to the section 'backup'."));
    } else if (!settings.trust().signers().contains(key.get().signer())) {
      refusals.add(
          new Refusal(
              Code.BACKUP_UNSIGNED,
              "The site file does not pin the signing key, so no restore would accept the backup.",
              "Add this to 'signers' in its section 'backup': " + key.get().signer()));
    }
    return refusals;
  }

  private void write(
      BackupObservation look,
      Contents contents,
      SigningKey key,
      List<String> gaps,
      RunContext run) {
    List<EtcdMember> members = look.senders().chosen().members();
    if (!BackupPlatform.of(cluster).hasBackupScript()) {
      LargeFiles snapshot =
          archive ->
              look.senders()
                  .chosen()
                  .send((in, length) -> archive.addSnapshot(metered(in, length, run), length));
      SnapshotSaving.againIfCut(() -> {
        publish(contents, members, key, snapshot, run);
        return true;
      });
      return;
    }
    PrivateFolder folder = ScratchFile.folder();
    try {
      Path database = folder.file(Contents.SNAPSHOT);
      Path resources = folder.file(Contents.STATIC_RESOURCES);
      OpenShift4Snapshot.save(
              look.cluster().connect(contents.manifest().member()), database, resources, run)
          .ifPresent(why ->
              gaps.add(
                  "cluster-backup.sh ran only with --force, so its manifests may not fit the snapshot. It said: "
                      + why));
      publish(
          contents.withGaps(gaps),
          members,
          key,
          archive -> {
            try (InputStream snapshot = Files.newInputStream(database);
                InputStream second = Files.newInputStream(resources)) {
              archive.addSnapshot(
                  metered(snapshot, Files.size(database), run), Files.size(database));
              archive.addStaticResources(second, Files.size(resources));
            }
          },
          run);
    } finally {
      ScratchFile.remove(folder);
    }
  }

  private InputStream metered(InputStream snapshot, long length, RunContext run) {
    return new PercentReporter(run, "the snapshot", "the archive", length).reading(snapshot);
  }

  /** The signature file comes first, so that nobody ever finds the backup without it. */
  private void publish(
      Contents contents,
      List<EtcdMember> members,
      SigningKey key,
      LargeFiles large,
      RunContext run) {
    String name = contents.manifest().name().toString();
    try (BackupStore.Draft draft = store.create(name)) {
      DigestOutputStream digesting = new DigestOutputStream(draft.stream(), Sha256.newDigest());
      CountingOutputStream counting = new CountingOutputStream(digesting);
      try (ArchiveWriter archive = new ArchiveWriter(counting, settings.recipients(), contents)) {
        large.addTo(archive);
        archive.finish();
      }
      String sha256 = HexFormat.of().formatHex(digesting.getMessageDigest().digest());
      try (BackupStore.Draft signature = store.create(name + BackupName.SIGNATURE)) {
        signature.stream()
            .write(
                SignatureFile.of(contents.manifest(), counting.getByteCount(), sha256, key)
                    .withMembers(members, key)
                    .withKeys(
                        ControlPlaneKeys.fingerprints(contents.files(), settings.recipients(), key),
                        key)
                    .text()
                    .getBytes(UTF_8));
        signature.publish();
      }
      draft.publish();
    } catch (IOException e) {
      run.stopIfInterrupted();
      throw refused(
          Code.FILE_UNWRITABLE,
          "The backup was not written to %s: %s.".formatted(store, FailureText.of(e)),
          "Check the store and its free space, then take the backup again.",
          e);
    }
  }

  private Backup published(Manifest manifest, RunContext run) {
    Optional<Backup> found =
        Catalog.of(store, settings.trust(), run.clock().now())
            .named(manifest.name().toString())
            .map(StoredBackup::backup);
    return found
        .filter(backup -> backup.problem().isEmpty())
        .orElseThrow(() ->
            run.failure(
                Code.VERIFICATION_FAILED,
                found
                    .flatMap(Backup::problem)
                    .map(Refusal::found)
                    .orElse(
                        "%s does not list the new backup %s.".formatted(store, manifest.name())),
                "Check the store, then take the backup again.",
                null));
  }

  @Override
  public String toString() {
    return "BackupTaker[%s into %s]".formatted(cluster, store);
  }
}
