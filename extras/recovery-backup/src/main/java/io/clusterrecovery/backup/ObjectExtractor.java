package io.clusterrecovery.backup;

import static io.clusterrecovery.internal.shared.failure.Refusals.refused;
import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Code;
import io.clusterrecovery.EventListener;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.Printable;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.backup.internal.archive.ArchiveReader;
import io.clusterrecovery.backup.internal.archive.Contents;
import io.clusterrecovery.backup.internal.archive.Places;
import io.clusterrecovery.backup.internal.archive.ScratchFile;
import io.clusterrecovery.backup.internal.collect.Gaps;
import io.clusterrecovery.backup.internal.extract.Definitions;
import io.clusterrecovery.backup.internal.extract.EncryptionKeys;
import io.clusterrecovery.backup.internal.extract.ExtractPurpose;
import io.clusterrecovery.backup.internal.extract.Extraction;
import io.clusterrecovery.backup.internal.extract.Findings;
import io.clusterrecovery.backup.internal.extract.KeySources;
import io.clusterrecovery.backup.internal.extract.OutputFiles;
import io.clusterrecovery.backup.internal.extract.Selection;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.files.PrivateFolder;
import io.clusterrecovery.internal.shared.settings.SetOnce;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes Kubernetes objects from a snapshot or a backup as YAML for {@code kubectl create}. It
 * needs no cluster. Each PersistentVolume in the file has the reclaim policy {@code Retain}.
 *
 * <pre>{@code
 * ExtractedObjects shop =
 *     ObjectExtractor.from(Path.of("snapshot.db")).namespaces("shop").writeTo(Path.of("shop.yaml"));
 * }</pre>
 *
 * <p>An object must match one of the namespaces, one of the kinds and one of the names, as far as
 * these are given. An empty list of them is an {@link IllegalArgumentException}. Not thread-safe.
 *
 * <p>etcd keeps an object in the form of its last write. These are converted:
 *
 * <ul>
 *   <li>a beta version to the stable one, unless the snapshot's cluster may be too old for that.
 *       Flow control gets that cluster's newest version;
 *   <li>a definition with {@code preserveUnknownFields}, or without a schema or an approval;
 *   <li>a custom resource with fields that its definition no longer declares. They are removed; the
 *       API server hides them too;
 *   <li>{@code TZ=} in a CronJob's schedule to {@code timeZone}, unless the snapshot's cluster is
 *       older than Kubernetes 1.25.
 * </ul>
 *
 * <p>Admission, such as a webhook, cannot be foreseen, and a schema's patterns, formats and CEL
 * rules are not checked. Each of these is a problem of the result:
 *
 * <ul>
 *   <li>The object is not written if its value is damaged, nested deeper than 200 levels, or stored
 *       as CBOR; if no key decrypts it; or if its kind is newer than Kubernetes 1.36, or has no
 *       stable version. Custom resources are always known.
 *   <li>Fields that Kubernetes 1.36 lacks are left out, under a comment.
 *   <li>A custom resource in a version that is no longer served is written as it is stored, if its
 *       definition has a conversion webhook, serves no version, or is unreadable.
 *   <li>A form that is no longer accepted and has no equivalent is written for you to correct, such
 *       as a webhook with side effects, or an invalid name.
 *   <li>An ImageStream's own images, an unbound VolumeSnapshot and a VolumeGroupSnapshot lose their
 *       link to data.
 *   <li>A value of the selection matches nothing, unless it is a known kind; or several clusters
 *       share the etcd.
 * </ul>
 *
 * <p>A snapshot with a wrong checksum or damaged pages is refused as a whole. If only the checksum
 * is wrong, {@code head -c -32} cuts it off, and a changed value can then go unnoticed.
 *
 * <p>Of OpenShift's own kinds, it writes Routes, DeploymentConfigs, ImageStreams, BuildConfigs,
 * Templates, Groups, Users, Identities and OAuthClients, and never login tokens, grants, Builds,
 * TemplateInstances or Images. That was tested with OpenShift's types, but not with its API
 * servers.
 *
 * <p>The printed commands need kubectl 1.20 and Kubernetes 1.18 if there is a script, kubectl 1.24
 * for the changes since an older snapshot, and 1.16 of both to overwrite. The script restores
 * {@code managedFields}, and in a new namespace changed defaults, such as the pull Secrets of the
 * ServiceAccount {@code default}. If an object stays missing, run the script yourself. The server
 * can refuse to overwrite an object that lists a variable or a port twice: delete the first of the
 * two.
 */
public final class ObjectExtractor {

  private final Source source;
  private final List<String> namespaces = new ArrayList<>();
  private final List<String> kinds = new ArrayList<>();
  private final List<String> names = new ArrayList<>();
  private final List<Path> configurations = new ArrayList<>();
  private @Nullable Path older;
  private @Nullable AgeKey key;
  private @Nullable Instant at;
  private boolean secrets;
  private ExtractPurpose purpose = ExtractPurpose.CREATE;

  private sealed interface Source {}

  private record InFile(Path file) implements Source {}

  private record Opened(OpenedBackup backup) implements Source {}

  private ObjectExtractor(Source source) {
    this.source = source;
  }

  /**
   * {@return an extractor for a snapshot, which can be packed, a backup, or an encrypted safety
   * snapshot}
   */
  public static ObjectExtractor from(Path file) {
    return new ObjectExtractor(new InFile(requireNonNull(file, "file")));
  }

  /** {@return an extractor for a backup of a site's store, at the point at which it was opened} */
  public static ObjectExtractor from(OpenedBackup backup) {
    return new ObjectExtractor(new Opened(requireNonNull(backup, "backup")));
  }

  /**
   * Reads a backup's file at its last point that is not after this time, and not at its newest.
   * That is the source, or else the backup of {@link #since}. See {@link BackupFile}.
   */
  public ObjectExtractor at(Instant time) {
    this.at = SetOnce.value("at", this.at, time);
    return this;
  }

  /**
   * Selects namespaces: their objects, the Namespaces themselves, and the volumes of their claims.
   */
  public ObjectExtractor namespaces(String... namespaces) {
    return select(this.namespaces, namespaces);
  }

  /**
   * Selects kinds, such as {@code Deployment}, {@code configmaps} or {@code widgets.example.com}.
   */
  public ObjectExtractor kinds(String... kinds) {
    return select(this.kinds, kinds);
  }

  /**
   * Selects names. An object that is selected by kind and name is written even if a controller owns
   * it.
   */
  public ObjectExtractor names(String... names) {
    return select(this.names, names);
  }

  private ObjectExtractor select(List<String> into, String... values) {
    if (values.length == 0 || Stream.of(values).anyMatch(String::isBlank)) {
      throw new IllegalArgumentException(
          "give at least one namespace, kind or name, and no empty one");
    }
    Stream.of(values).map(String::strip).forEach(into::add);
    return this;
  }

  /**
   * Selects only the objects that are new or changed against an older snapshot or backup.
   *
   * <p>An object is left out if it differs only in omitted fields, such as {@code status}. An
   * object that went back to the cluster's default is written. A deleted object that still waits
   * for its finalizers counts as changed in a diff of the snapshots.
   *
   * <p>Machines and finished work do not go back in time. So new workers' Nodes are written with
   * their status, new Services keep their cluster IPs, and finished Jobs and Pods are left out. The
   * script deletes the Nodes and pods of departed workers, takes pods that are gone out of their
   * Services, and keeps CronJobs from repeating.
   *
   * <p>Neither do disks. The script first sets {@code Retain} on each volume that controllers could
   * erase, and replaces claims that only the older snapshot is deleting. It deletes old pods that
   * would be a second writer. New VolumeAttachments come back, and so does the status of new custom
   * resources.
   *
   * <p>The result has a problem if the snapshots are of different clusters, or if this one is the
   * newer and no restore lies between them. Swapped safety snapshots look like a request for the
   * changes after a restore: they give a note, or a problem if no object is found. A restore that
   * could not raise the revision can hide a swap.
   */
  public ObjectExtractor since(Path older) {
    this.older = SetOnce.value("since", this.older, older);
    return this;
  }

  /** Sets the private key for backups and encrypted safety snapshots. */
  public ObjectExtractor ageKey(AgeKey key) {
    this.key = SetOnce.value("ageKey", this.key, key);
    return this;
  }

  /**
   * Adds the keys of an API server's {@code EncryptionConfiguration}, of a Secret that wraps one,
   * or of OpenShift's {@code static_kuberesources_DATE.tar.gz}. That archive is also found beside a
   * snapshot. A backup brings its own.
   */
  public ObjectExtractor encryptionConfiguration(Path file) {
    configurations.add(requireNonNull(file, "file"));
    return this;
  }

  /** Writes the selected Secrets, OAuthClients and Routes with a private key too, unencrypted. */
  public ObjectExtractor includeSecrets() {
    secrets = true;
    return this;
  }

  /**
   * Keeps the objects and fields that the cluster makes itself. Such a file is for reading. Secrets
   * still need {@link #includeSecrets()}.
   *
   * <p>Without this setting, these objects are left out:
   *
   * <ul>
   *   <li>ReplicaSets, ReplicationControllers, Jobs, Pods, ControllerRevisions, EndpointSlices,
   *       Routes and a Pod's claims, if a built-in controller makes them from their owner. They are
   *       written if the owner is missing or unreadable.
   *   <li>Static Pods; OpenShift's generated pull Secrets with their tokens, serving certificates,
   *       and the Pods and ConfigMaps of builds and rollouts.
   *   <li>Generated Endpoints, {@code kube-root-ca.crt}, an unchanged ServiceAccount {@code
   *       default}, and the API server's default roles and flow control.
   *   <li>Events, Leases, Nodes, CSINodes, CSIStorageCapacities, VolumeAttachments, IPAddresses and
   *       certificate requests.
   * </ul>
   *
   * <p>So are these fields. Empty values always stay, because some of them matter.
   *
   * <ul>
   *   <li>All objects: {@code status}, {@code uid}, {@code resourceVersion}, {@code generation},
   *       time stamps, {@code managedFields} and {@code ownerReferences}. A custom resource without
   *       a status subresource keeps its status.
   *   <li>Objects that need {@link #includeSecrets()}, volumes and their snapshots: kubectl's last
   *       applied configuration.
   *   <li>ServiceAccount and Pod: the names of OpenShift's generated Secrets.
   *   <li>Service: the cluster IP, unless a client chose it or an operator owns the Service. Node
   *       ports stay.
   *   <li>Job: the generated selector and its labels.
   *   <li>Deployment: the revision.
   *   <li>Pod: the scheduler's choice of a node, {@code priority}, ephemeral containers, the
   *       addresses from OVN and Multus, and the expressions generated from {@code matchLabelKeys}
   *       and {@code mismatchLabelKeys}.
   *   <li>Claim and volume: the marks of a finished binding. Both keep each other's name.
   *   <li>A ServiceAccount's Secret: the token and the account's UID.
   * </ul>
   */
  public ObjectExtractor keepEverything() {
    return choose(ExtractPurpose.READ);
  }

  /**
   * Asks for {@linkplain ExtractedObjects#commands() commands} that also change the objects that
   * exist. PersistentVolumes, VolumeSnapshots and their contents are then left out.
   *
   * @throws IllegalArgumentException together with {@link #keepEverything()}
   */
  public ObjectExtractor overwriteExisting() {
    return choose(ExtractPurpose.OVERWRITE);
  }

  private ObjectExtractor choose(ExtractPurpose wanted) {
    if (purpose != ExtractPurpose.CREATE && purpose != wanted) {
      throw new IllegalArgumentException(
          "%s does not go with %s, whose file is only for reading"
              .formatted(Setting.OVERWRITE, Setting.EVERYTHING));
    }
    purpose = wanted;
    return this;
  }

  /**
   * Writes the objects to a new file of mode 0600, and {@linkplain ExtractedObjects#files() further
   * files} beside it if the commands need them. An unreadable object does not stop this: check
   * {@link ExtractedObjects#isComplete()}.
   *
   * @throws RefusedException if an input is unreadable or damaged as a whole, or if the file exists
   *     or cannot be written
   */
  public ExtractedObjects writeTo(Path file) {
    if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
      throw refused(
          Code.FILE_UNWRITABLE,
          "%s exists already.".formatted(file),
          "Delete it, or name another file.");
    }
    boolean ofBackupFile = source instanceof InFile in && ClusterBackups.isBackup(in.file());
    if (at != null && !ofBackupFile && (older == null || !ClusterBackups.isBackup(older))) {
      throw new IllegalArgumentException("%s needs the file of a backup".formatted(Setting.AT));
    }
    Optional<Instant> time = Optional.ofNullable(at);
    EncryptionKeys keys = new EncryptionKeys();
    Findings findings = new Findings();
    KeySources sources = new KeySources(keys, findings);
    configurations.forEach(sources::read);
    List<Snapshot> opened = new ArrayList<>();
    PrivateFolder folder = ScratchFile.folder();
    try (OutputFiles files = new OutputFiles(folder, purpose)) {
      opened.add(
          switch (source) {
            case InFile in -> open(in.file(), time, folder, "source", sources);
            case Opened in ->
                open(
                    new BackupFile.Read(
                        in.backup()
                            .unpack(
                                folder, RunContext.builder().listener(EventListener.NONE).build()),
                        in.backup().point(),
                        in.backup().warnings()),
                    sources);
          });
      Optional<Snapshot> compared =
          Optional.ofNullable(older)
              .map(path -> open(path, time.filter(_ -> !ofBackupFile), folder, "older", sources));
      compared.ifPresent(opened::add);
      opened.forEach(sources::offerSecretsOf);
      Definitions definitions = new Definitions(opened.get(0), keys);
      new Extraction(
              new Selection(namespaces, kinds, names, definitions),
              definitions,
              keys,
              secrets,
              purpose,
              files,
              findings)
          .run(opened.get(0), compared);
      return new ExtractedObjects(files.writeTo(file), findings, purpose);
    } catch (IOException e) {
      throw refused(
          Code.FILE_UNWRITABLE,
          "%s cannot be written: %s.".formatted(file, FailureText.of(e, file)),
          "Name a new file in a folder that exists and has room.",
          e);
    } finally {
      opened.forEach(Snapshot::release);
      ScratchFile.remove(folder);
    }
  }

  private Snapshot open(
      Path file, Optional<Instant> time, PrivateFolder folder, String role, KeySources sources) {
    boolean encrypted =
        Files.isRegularFile(file)
            && file.toString().toLowerCase(Locale.ROOT).endsWith(EncryptedSnapshot.SUFFIX);
    sources.offerArchivesBeside(file);
    if (encrypted && ClusterBackups.isBackup(file)) {
      BackupFile backup = BackupFile.of(file, requireKey(file));
      BackupFile.Read read = time.map(backup::at).orElse(backup).read(folder, role);
      sources
          .findings()
          .notes()
          .add("The backup's signature was not checked. 'recover backup verify' checks it.");
      return open(read, sources);
    }
    Path plain = encrypted ? folder.file(role + ".db") : file;
    if (encrypted) {
      new ArchiveReader(file.toString(), Places.ANYWHERE, false, Map.of())
          .readSafetySnapshot(file, requireKey(file).keys(), plain);
      PrivateFolder.setOrigin(plain, "in " + file);
    }
    Snapshot snapshot = Snapshot.inspectWithoutAge(plain);
    if (snapshot.checksum() == Snapshot.Checksum.ABSENT) {
      sources
          .findings()
          .notes()
          .add("%s has no checksum, so a changed value can go unnoticed.".formatted(file));
    }
    return snapshot;
  }

  private static Snapshot open(BackupFile.Read read, KeySources sources) {
    Contents contents = read.unpacked().contents();
    Gaps.encryptionConfigurations(contents.files()).forEach(sources.keys()::add);
    Path resources = requireNonNull(read.unpacked().files().get(Contents.STATIC_RESOURCES));
    PrivateFolder.setOrigin(
        resources, Contents.STATIC_RESOURCES + " " + PrivateFolder.origin(resources));
    sources.addArchive(resources);
    if (read.point().time().isAfter(contents.manifest().name().time())) {
      sources.findings().notes().add(BackupFile.describe(read.point()));
    }
    sources.findings().notes().addAll(read.warnings());
    return Snapshot.inspectWithoutAge(read.unpacked().snapshot());
  }

  private AgeKey requireKey(Path file) {
    if (key == null) {
      throw refused(
          Code.BACKUP_KEY_WRONG,
          "%s is encrypted.".formatted(file),
          "Give the private key with %s.".formatted(Setting.AGE_KEY));
    }
    return key;
  }

  @Override
  public String toString() {
    return Printable.line(
        "extractor of " + (source instanceof InFile in ? in.file() : ((Opened) source).backup()));
  }
}
