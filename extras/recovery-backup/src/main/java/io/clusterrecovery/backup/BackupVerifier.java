package io.clusterrecovery.backup;

import static io.clusterrecovery.internal.shared.failure.Refusals.refused;

import io.clusterrecovery.Code;
import io.clusterrecovery.Command;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.backup.BackupVerdict.Level;
import io.clusterrecovery.backup.internal.archive.Contents;
import io.clusterrecovery.backup.internal.archive.ScratchFile;
import io.clusterrecovery.backup.internal.collect.BackupPlatform;
import io.clusterrecovery.backup.internal.collect.Gaps;
import io.clusterrecovery.backup.internal.collect.Omissions;
import io.clusterrecovery.etcd.EncryptedBy;
import io.clusterrecovery.etcd.KubernetesContents;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.etcd.SnapshotRehearsal;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.files.PrivateFolder;
import io.clusterrecovery.internal.shared.host.HostCommands;
import io.clusterrecovery.internal.shared.host.Reading;
import io.clusterrecovery.internal.shared.settings.Limits;
import io.clusterrecovery.internal.shared.settings.SetOnce;
import io.clusterrecovery.internal.shared.text.Ages;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.site.ClusterHost;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Proves that a backup would bring the cluster back, as far as the given key allows: see {@link
 * BackupVerdict.Level}. By default it checks the newest point of the cluster's own history: a
 * backup with all of its saved changes. An older backup that is good does not make up for a newer
 * one. One with a date in the future is checked only if there is no other.
 *
 * <p>Immutable and thread-safe.
 *
 * <p>A backup that is dated over 10 minutes ahead counts as one of the future, and is used once
 * that date arrives. The age and staleness of a backup that you name count only if you set a
 * maximum age. With a key, the verdict names the gaps, including each missing file that the
 * backup's units and manifests need.
 */
public final class BackupVerifier {
  /** A nightly backup, with time to spare. */
  private static final Duration USUAL_AGE = Duration.ofHours(26);

  private final ClusterBackups backups;
  private final Optional<String> named;
  private final Optional<Instant> wantedTime;
  private final Optional<Duration> maxAge;
  private final Optional<AgeKey> key;
  private final Optional<RemoteHost> host;
  private final Optional<Consumer<SnapshotRehearsal.Builder>> rehearsing;
  private final Level wanted;

  private BackupVerifier(Builder settings) {
    this.backups = settings.backups;
    this.named = Optional.ofNullable(settings.backup);
    this.wantedTime = Optional.ofNullable(settings.at);
    this.maxAge =
        Optional.ofNullable(settings.maxAge)
            .or(() ->
                named.isPresent() || wantedTime.isPresent()
                    ? Optional.empty()
                    : Optional.of(USUAL_AGE));
    this.key = Optional.ofNullable(settings.key);
    this.host = Optional.ofNullable(settings.host);
    this.rehearsing = Optional.ofNullable(settings.rehearsing);
    this.wanted = key.isEmpty() ? Level.STORED : settings.serving ? Level.SERVED : Level.WHOLE;
  }

  /**
   * {@return the verdict} A bad backup, and a store that does not answer, are verdicts and no
   * failures.
   */
  public BackupVerdict verify() {
    return verify(RunContext.standalone());
  }

  /** {@return the verdict} Tells the run's listener of the progress. */
  public BackupVerdict verify(RunContext run) {
    List<PrivateFolder> folders = new ArrayList<>();
    try {
      return verify(run, folders::add, unpacked -> {});
    } finally {
      folders.forEach(ScratchFile::remove);
    }
  }

  /**
   * {@return the verdict}
   *
   * @param owner gets the temporary folder, and must remove it
   * @param whole gets the backup in that folder, if it is whole
   */
  BackupVerdict verify(
      RunContext run, Consumer<PrivateFolder> owner, Consumer<FetchedBackup.Unpacked> whole) {
    Proof proof = new Proof();
    Instant at = run.clock().now();
    Optional<Refusal> problem = Optional.empty();
    try {
      prove(proof, at, run, owner).ifPresent(whole);
    } catch (RecoveryException e) {
      if (e.code() == Code.INTERRUPTED) {
        throw e;
      }
      problem =
          Optional.of(
              e instanceof RefusedException refused
                  ? refused.refusals().get(0)
                  : new Refusal(e.code(), e.found(), e.next()));
    }
    return new BackupVerdict(
        backups.settings().trust().clusterUid().orElse(""),
        at,
        wanted,
        proof.level,
        proof.backup,
        proof.point,
        proof.gaps,
        problem);
  }

  private static final class Proof {
    Level level = Level.NONE;
    Optional<Backup> backup = Optional.empty();
    Optional<RestorePoint> point = Optional.empty();
    List<String> gaps = List.of();
  }

  private Optional<FetchedBackup.Unpacked> prove(
      Proof proof, Instant now, RunContext run, Consumer<PrivateFolder> owner) {
    StoredBackup stored = named.map(backups::find).orElseGet(() -> newest(now));
    proof.backup = Optional.of(stored.backup());
    stored
        .backup()
        .problem()
        .or(() -> Catalog.futureDate(stored.backup().name(), stored.backup().time(), now))
        .ifPresent(why -> {
          throw new RefusedException(why, null);
        });
    WantedPoint point = WantedPoint.of(stored, backups.settings().trust(), wantedTime, now);
    notYoung(stored.backup(), point.claimed().time(), now, maxAge)
        .ifPresent(why -> {
          throw new RefusedException(why, null);
        });
    if (key.isEmpty()) {
      stored.copyTo(OutputStream.nullOutputStream(), run);
      requireNoGap(point.prove(run), proof);
      proof.level = Level.STORED;
      return Optional.empty();
    }
    PrivateFolder folder = ScratchFile.folder();
    owner.accept(folder);
    try (FetchedBackup fetched = FetchedBackup.of(stored, backups.settings(), key.get(), run)) {
      proof.level = Level.STORED;
      FetchedBackup.Unpacked unpacked = fetched.unpack(folder, run);
      requireNoGap(point.write(folder, unpacked.snapshot(), key.get(), run), proof);
      proof.gaps =
          Stream.concat(
                  unpacked.contents().manifest().gaps().stream(),
                  Omissions.gaps(unpacked.contents()).stream())
              .toList();
      requireWhole(fetched.name(), unpacked.contents(), Snapshot.inspect(unpacked.snapshot()));
      proof.level = Level.WHOLE;
      if (wanted == Level.SERVED) {
        run.carryOut(rehearsal(unpacked));
        proof.level = Level.SERVED;
      }
      return Optional.of(unpacked);
    }
  }

  private static void requireNoGap(RestorePoint point, Proof proof) {
    proof.point = Optional.of(point);
    point
        .gap()
        .ifPresent(why -> {
          proof.level = Level.NONE;
          throw new RefusedException(why, null);
        });
  }

  private StoredBackup newest(Instant now) {
    Catalog catalog = backups.catalog(now);
    BackupOrigins origins = new BackupOrigins(backups.cluster(), catalog);
    StoredBackup first = catalog.own().findFirst().orElseThrow(catalog::empty);
    StoredBackup newest =
        catalog
            .own()
            .filter(stored -> !origins.isForeign(stored))
            .findFirst()
            .orElseThrow(() -> BackupOrigins.noneOwn(first));
    if (origins.isForeign(first)) {
      LoggerFactory.getLogger(BackupVerifier.class).warn(BackupOrigins.describe(first));
    }
    catalog
        .passedOver(newest.backup())
        .forEach(LoggerFactory.getLogger(BackupVerifier.class)::warn);
    Instant limit = wantedTime.orElse(Instant.MAX);
    Predicate<StoredBackup> own = stored -> !origins.isForeign(stored);
    StoredBackup before =
        catalog
            .own()
            .filter(stored -> !stored.backup().time().isAfter(limit))
            .filter(own)
            .findFirst()
            .orElse(newest);
    return before.backup().problem().isPresent()
        ? before
        : new Chains(catalog).choose(before, own, limit);
  }

  /** A member that is cut off gives a new backup of the same old data each night. */
  static Optional<Refusal> notYoung(
      Backup backup, Instant point, Instant now, Optional<Duration> maxAge) {
    Duration age = Duration.between(point, now);

    if (maxAge.isPresent() && age.compareTo(maxAge.get()) > 0) {
      return Optional.of(
          new Refusal(
              Code.SNAPSHOT_TOO_OLD,
              "The backup %s is %s old, and the limit is %s."
                  .formatted(backup.name(), Ages.words(age), Ages.words(maxAge.get())),
              "Find out why no newer backup was taken. To allow this age, set %s."
                  .formatted(Setting.MAX_AGE)));
    }
    return maxAge.isEmpty() || !backup.stale()
        ? Optional.empty()
        : Optional.of(
            new Refusal(
                Code.BACKUP_STALE,
                "The backup %s is possibly stale: no voter passed a linearizable read when it was taken."
                    .formatted(backup.name()),
                "Run 'recover diagnose'. Take a new backup when etcd has quorum."));
  }

  private void requireWhole(String name, Contents contents, Snapshot snapshot) {
    KubernetesContents kubernetes = snapshot.contents().kubernetes();
    backups
        .settings()
        .trust()
        .otherContents(name, kubernetes)
        .ifPresent(why -> {
          throw new RefusedException(why, null);
        });
    // OpenShift's keys are in its second file.
    List<EncryptedBy> missing =
        BackupPlatform.of(backups.cluster()).collectsFiles()
            ? Gaps.missingKeys(kubernetes.encryption(), contents.files())
            : List.of();
    if (!missing.isEmpty()) {
      throw refused(
          Code.ENCRYPTION_KEY_MISSING,
          "The backup %s has objects encrypted by %s, and no EncryptionConfiguration with that key."
              .formatted(name, missing),
          "Take a new backup, with each host of an API server in the site file's 'masters'. If it still lacks that file, add the file to 'files' in the section 'backup'.");
    }
  }

  private SnapshotRehearsal rehearsal(FetchedBackup.Unpacked unpacked) {
    ClusterDescription cluster = backups.cluster();
    SnapshotRehearsal.Builder rehearsal =
        SnapshotRehearsal.on(host.orElseGet(this::master)).fromSnapshot(unpacked.snapshot());
    rehearsing.ifPresent(settings -> settings.accept(rehearsal));
    cluster
        .settings()
        .section(cluster.platform().name())
        .path("etcdutl")
        .ifPresent(ofSite -> offerTools(rehearsal, ofSite));
    return rehearsal.build();
  }

  /**
   * {@return whether the site's tool is used} A builder tells only by its refusal that it has one.
   */
  static boolean offerTools(SnapshotRehearsal.Builder rehearsal, Path ofSite) {
    try {
      rehearsal.tools(ofSite);
      return true;
    } catch (IllegalStateException callerHasNamedOne) {
      return false;
    }
  }

  /** {@return the first master with etcd that answers} */
  private RemoteHost master() {
    ClusterDescription cluster = backups.cluster().withPresentMasters();
    for (ClusterHost each : cluster.hosts()) {
      if (each.runs(ClusterHost.Role.ETCD)
          && Reading.of(() ->
                  HostCommands.runChecked(
                      cluster.connect(each.name()), "the login", Command.of("true")))
              .orNote("whether " + each.name() + " can run the scratch etcd")
              .isPresent()) {
        return cluster.connect(each.name());
      }
    }
    throw refused(
        Code.HOST_UNREACHABLE,
        "No master answers, so there is no host for the scratch etcd.",
        "Name another host with %s, or leave that level out with %s."
            .formatted(Setting.SERVED_ON, Setting.WITHOUT_SCRATCH_ETCD));
  }

  @Override
  public String toString() {
    return "BackupVerifier[%s, level %s]".formatted(named.orElse("the newest"), wanted);
  }

  /** Collects the settings; each can be given once. Not thread-safe. */
  public static final class Builder {
    private final ClusterBackups backups;
    private @Nullable String backup;
    private @Nullable Instant at;
    private @Nullable Duration maxAge;
    private @Nullable AgeKey key;
    private @Nullable RemoteHost host;
    private @Nullable Consumer<SnapshotRehearsal.Builder> rehearsing;
    private boolean serving = true;

    Builder(ClusterBackups backups) {
      this.backups = backups;
    }

    /** Checks this backup, whatever its age: a file on this machine, or a name in the store. */
    public Builder backup(String backup) {
      this.backup = SetOnce.value("backup", this.backup, backup);
      return this;
    }

    /**
     * Checks the last point that is not after this time, and not the newest. Without a backup's
     * name, that is the last point of all of the cluster's backups.
     */
    public Builder at(Instant time) {
      this.at = SetOnce.value("at", this.at, time);
      return this;
    }

    /** Sets how old the backup may be, more than zero; for the newest one, 26 hours by default. */
    public Builder maxAge(Duration age) {
      this.maxAge = SetOnce.value("maxAge", this.maxAge, Limits.positive("maxAge", age));
      return this;
    }

    /**
     * Sets the key that decrypts the backup. The check then goes on to {@link
     * BackupVerdict.Level#SERVED}.
     */
    public Builder key(AgeKey key) {
      this.key = SetOnce.value("key", this.key, key);
      return this;
    }

    /**
     * Sets the host of the scratch etcd; by default the first master that answers. That etcd takes
     * about as much memory as the real one.
     *
     * @param host gets the decrypted snapshot for a while; the caller closes it
     */
    public Builder servedOn(RemoteHost host) {
      this.host = SetOnce.value("servedOn", this.host, host);
      return this;
    }

    /**
     * Sets more of the scratch etcd, such as {@link SnapshotRehearsal.Builder#server}. Unless these
     * settings name an {@code etcdutl}, the site's is used.
     */
    public Builder rehearsing(Consumer<SnapshotRehearsal.Builder> settings) {
      this.rehearsing = SetOnce.value("rehearsing", rehearsing, settings);
      return this;
    }

    /** Ends the check at {@link BackupVerdict.Level#WHOLE}, which needs no host. */
    public Builder withoutScratchEtcd() {
      this.serving = false;
      return this;
    }

    /**
     * {@return the check} Does no I/O.
     *
     * @throws IllegalStateException if there is a host for the scratch etcd, but no key
     */
    public BackupVerifier build() {
      if (host != null && (key == null || !serving)) {
        throw new IllegalStateException(
            "%s needs %s, and does not go with %s"
                .formatted(Setting.SERVED_ON, Setting.BACKUP_KEY, Setting.WITHOUT_SCRATCH_ETCD));
      }
      return new BackupVerifier(this);
    }

    @Override
    public String toString() {
      return "BackupVerifier, not built yet";
    }
  }
}
