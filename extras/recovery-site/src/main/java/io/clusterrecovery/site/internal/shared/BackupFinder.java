package io.clusterrecovery.site.internal.shared;

import io.clusterrecovery.Plan;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.site.FirstMaster;
import io.clusterrecovery.site.InvalidSiteException;
import io.clusterrecovery.site.SiteSection;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.function.UnaryOperator;

/**
 * Finds the newest backup of a cluster for its diagnosis, and takes one after a recovery. {@code
 * recovery-backup} names its own in {@code META-INF/services}.
 */
public interface BackupFinder {
  /**
   * {@return that of recovery-backup, if the program has that module} It is looked for beside this
   * class, because a pool's thread has the system's class loader, which may not see the SDK.
   */
  static Optional<BackupFinder> findInstalled() {
    return ServiceLoader.load(BackupFinder.class, BackupFinder.class.getClassLoader()).findFirst();
  }

  /**
   * A backup in the site's store.
   *
   * @param name what {@code recover} takes for it
   * @param time that of its newest point
   * @param revision that point has at least this revision
   * @param words a sentence that names it, its store and its state
   * @param onEmptyHosts whether it can be restored on empty hosts
   * @param followed whether a follower has saved changes on it
   */
  record Found(
      String name,
      Instant time,
      long revision,
      String words,
      boolean onEmptyHosts,
      boolean followed) {
    /** A backup without saved changes. */
    public Found(String name, Instant time, long revision, String words, boolean onEmptyHosts) {
      this(name, time, revision, words, onEmptyHosts, false);
    }
  }

  /**
   * {@return the newest backup; empty if the site has no store} The cluster's {@linkplain
   * ClusterDescription#ownBackups own backups} come before all others. Decrypts nothing.
   *
   * @throws RecoveryException if the store cannot be read, or has no backup
   */
  Optional<Found> newest(ClusterDescription cluster);

  /**
   * {@return the newest backup of all, if that is not one of the cluster's own; by default none}
   * Its words say where it was taken.
   */
  default Optional<Found> newestIfForeign(ClusterDescription cluster) {
    return Optional.empty();
  }

  /**
   * {@return the names of the members in a backup by their ids; by default none, which means
   * unknown} They tell its history. Decrypts nothing.
   *
   * @param backup the result of {@link #newest}
   */
  default Map<String, String> members(ClusterDescription cluster, Found backup) {
    return Map.of();
  }

  /**
   * {@return the members in a backup, with their URLs as far as it has recorded them; by default
   * none} Decrypts nothing.
   *
   * @param backup the result of {@link #newest}
   */
  default List<EtcdMember> locateMembers(ClusterDescription cluster, Found backup) {
    return List.of();
  }

  /**
   * {@return why an etcd that serves may not have the data of its backups; empty if nothing says
   * so} Asks the members.
   *
   * @param newest the result of {@link #newest}
   */
  Optional<Refusal> loss(ClusterDescription cluster, Found newest);

  /**
   * {@return the step that takes a backup; by default there is none}
   *
   * @param restored whether a restore has come before, which may have lowered etcd's revision
   */
  default Optional<RecoveryStep<?>> taker(ClusterDescription cluster, boolean restored) {
    return Optional.empty();
  }

  /**
   * {@return whether the site has a store, and its signing key is at hand} Asks no host and no
   * store.
   */
  default boolean canTake(ClusterDescription cluster) {
    return false;
  }

  /**
   * {@return checks of the site file's section {@code backup}} Each throws {@link
   * InvalidSiteException} for a wrong value, and none asks the store.
   */
  default List<Runnable> checksOf(SiteSection backup) {
    return List.of();
  }

  /**
   * {@return what encrypts a safety snapshot to the site's recipients; empty if it has none} Asks
   * no host and no store.
   */
  default Optional<UnaryOperator<Path>> findProtection(SiteSection backup) {
    return Optional.empty();
  }

  /** {@return whether a backup of this cluster can be restored on empty hosts; by default not} */
  default boolean restoresOnEmptyHosts(ClusterDescription cluster) {
    return false;
  }

  /**
   * Verifies the newest backup without changing a host. By default it verifies nothing.
   *
   * @param key the file with the private key; without it, nothing is decrypted
   * @param onEmptyHosts gets the refusals of a restore on empty hosts, and the backup's gaps as
   *     warnings
   * @return the decrypted snapshot, until {@linkplain RunContext#atEnd the end} of that run's step
   * @throws RecoveryException if the backup is missing, bad or too old
   */
  default Optional<Path> verifyNewest(
      ClusterDescription cluster,
      Optional<Path> key,
      Duration maxAge,
      RunContext run,
      Plan.Builder onEmptyHosts) {
    return Optional.empty();
  }

  /**
   * {@return what sets an empty host up from a plain snapshot and the keys on that host; by default
   * nothing}
   */
  default Optional<FirstMaster.Factory> firstMasterFrom(ClusterDescription cluster, Path snapshot) {
    return Optional.empty();
  }
}
