package io.clusterrecovery.backup;

import static io.clusterrecovery.internal.shared.failure.Refusals.refused;
import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Code;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.backup.internal.archive.BackupName;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.site.InvalidSiteException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The backups of one cluster, as the section {@code backup} of its site file describes them.
 *
 * <pre>{@code
 * try (ClusterDescription cluster = ClusterDescription.read(Path.of("site.yaml"))) {
 *   ClusterBackups backups = ClusterBackups.of(cluster);
 *   backups.taker().take();
 *   backups.verifier().key(AgeKey.read(Path.of("key.txt"))).build().verify().orThrow();
 *   backups.pruner().keep(14).build().prune();
 * }
 * }</pre>
 *
 * <p>Thread-safe. The store and all opened backups are closed with the description.
 */
public final class ClusterBackups {
  private final ClusterDescription cluster;
  private final BackupSettings settings;
  private @Nullable BackupStore store;

  private ClusterBackups(ClusterDescription cluster, @Nullable BackupStore store) {
    this.cluster = requireNonNull(cluster, "cluster");
    this.settings = BackupSettings.of(cluster);
    this.store = store;
  }

  /**
   * {@return the backups in the site's store} Connects to nothing.
   *
   * @throws InvalidSiteException if a value in the section is not valid
   */
  public static ClusterBackups of(ClusterDescription cluster) {
    return new ClusterBackups(cluster, null);
  }

  /** {@return the backups in a store of your own} The store stays yours to close. */
  public static ClusterBackups of(ClusterDescription cluster, BackupStore store) {
    return new ClusterBackups(cluster, requireNonNull(store, "store"));
  }

  /** {@return whether a file's name is that of a backup, and not that of a snapshot} */
  public static boolean isBackup(Path file) {
    return file.toString().toLowerCase(Locale.ROOT).endsWith(BackupName.SUFFIX);
  }

  /** {@return the operation that takes a backup} */
  public BackupTaker taker() {
    return new BackupTaker(cluster, settings, store(), false);
  }

  /**
   * {@return all backups in the store, the newest first} Reads the signature files, and decrypts
   * nothing.
   *
   * @throws RefusedException if the store cannot be read
   */
  public List<Backup> list() {
    return catalog(Instant.now()).readAll().all();
  }

  /**
   * {@return the backups with their histories, and the periods that can be restored} Reads each
   * signature file once, and no segment.
   *
   * @throws RefusedException if the store cannot be read
   */
  public BackupListing listing() {
    Catalog catalog = catalog(Instant.now()).readAll();
    BackupOrigins origins = new BackupOrigins(cluster, catalog);
    Chains chains = new Chains(catalog);
    chains.listAll();
    return new BackupListing(
        catalog.all(),
        catalog
            .own()
            .filter(origins::isForeign)
            .collect(Collectors.toMap(stored -> stored.backup().name(), BackupOrigins::placeOf)),
        catalog
            .signed()
            .map(chains::on)
            .filter(chain -> !chain.isEmpty())
            .map(chain -> chain.pointAt(Instant.MAX))
            .collect(Collectors.toMap(RestorePoint::backup, point -> point)));
  }

  /** {@return a builder of the program that saves etcd's changes between backups} */
  public BackupFollower.Builder follower() {
    return new BackupFollower.Builder(this);
  }

  /** {@return a builder of the proof of a backup} */
  public BackupVerifier.Builder verifier() {
    return new BackupVerifier.Builder(this);
  }

  /** {@return a builder of the operation that deletes old backups} */
  public BackupPruner.Builder pruner() {
    return new BackupPruner.Builder(this);
  }

  /**
   * {@return a builder that opens a backup for a restore}
   *
   * @param backup a file on this machine, with its signature file beside it; or else a name in the
   *     store
   */
  public BackupOpener opener(String backup) {
    return new BackupOpener(this, requireNonNull(backup, "backup"));
  }

  /** {@return a file on this machine, or else the one of that name in the store} */
  StoredBackup find(String backup) {
    Path file = real(Path.of(BackupName.withoutSignature(backup)));
    String name = String.valueOf(file.getFileName());
    boolean here = Files.isRegularFile(file);
    Optional<BackupStore> place =
        here
            ? Optional.of(FolderStore.at(requireNonNull(file.getParent())))
            : hasStore() ? Optional.of(store()) : Optional.empty();
    return place
        .flatMap(found -> Catalog.of(found, settings.trust(), Instant.now()).named(name))
        .orElseThrow(() ->
            refused(
                Code.BACKUP_MISSING,
                "There is no file %s%s."
                    .formatted(
                        file,
                        place.map(found -> ", and no backup of that name in " + found).orElse("")),
                "Give the path of a backup, or a name that 'recover backup list' shows."));
  }

  /** A link such as "latest" leads to the file that has the signature beside it. */
  static Path real(Path file) {
    try {
      return file.toRealPath();
    } catch (IOException notHere) {
      return file.toAbsolutePath();
    }
  }

  Catalog catalog(Instant now) {
    return Catalog.of(store(), settings.trust(), now);
  }

  synchronized boolean hasStore() {
    return store != null || settings.hasStore();
  }

  synchronized BackupStore store() {
    if (store == null) {
      store = cluster.share(BackupStore.class, settings::openStore);
    }
    return store;
  }

  ClusterDescription cluster() {
    return cluster;
  }

  BackupSettings settings() {
    return settings;
  }

  @Override
  public String toString() {
    return "backups of " + cluster;
  }
}
