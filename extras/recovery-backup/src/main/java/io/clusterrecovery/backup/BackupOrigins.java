package io.clusterrecovery.backup;

import io.clusterrecovery.Code;
import io.clusterrecovery.Printable;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.backup.internal.archive.SignatureFile;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.internal.shared.failure.Refusals;
import io.clusterrecovery.internal.shared.net.IpAddresses;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.site.ClusterHost;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells the cluster's own backups in a catalog from those of a copy. Not thread-safe. */
final class BackupOrigins {

  private final Predicate<List<EtcdMember>> own;

  BackupOrigins(ClusterDescription cluster, Catalog catalog) {
    this(cluster, () -> catalog.readAll().own());
  }

  BackupOrigins(ClusterDescription cluster, Supplier<Stream<StoredBackup>> store) {
    this.own = cluster.ownBackups(() -> store.get().map(BackupOrigins::membersOf).toList());
  }

  boolean isForeign(StoredBackup stored) {
    return !own.test(membersOf(stored));
  }

  /**
   * {@return the newest backup with each master, and that master's name} A copy that has taken one
   * master's name and address passes for this cluster, and must not push all real backups out.
   */
  static Map<Backup, String> findNewestWithEach(List<ClusterHost> masters, List<StoredBackup> own) {
    Map<Backup, String> newest = new HashMap<>();
    for (ClusterHost host : masters) {
      MasterIdentity master = MasterIdentity.of(host.master());
      own.stream()
          .filter(stored ->
              membersOf(stored).stream()
                  .anyMatch(one -> master.isAt(one.peerUrls()) || master.isAt(one.clientUrls())))
          .findFirst()
          .ifPresent(stored -> newest.putIfAbsent(stored.backup(), host.name()));
    }
    return newest;
  }

  /** {@return the members on which a backup was taken, with their addresses} */
  static String placeOf(StoredBackup stored) {
    return membersOf(stored).stream()
        .filter(EtcdMember::started)
        .map(member ->
            member.name()
                + Stream.concat(member.clientUrls().stream(), member.peerUrls().stream())
                    .map(MasterIdentity::hostOf)
                    .filter(host -> !host.isEmpty() && !IpAddresses.isOfEveryHost(host))
                    .findFirst()
                    .map(" (%s)"::formatted)
                    .orElse(""))
        .sorted()
        .map(Printable::line)
        .collect(Collectors.joining(", "));
  }

  /** {@return the sentences on a foreign backup} */
  static String describe(StoredBackup stored) {
    return "The backup %s was taken on %s. It shares no known member with this cluster, so it counts as another history, such as a copy's."
        .formatted(stored.backup().name(), placeOf(stored));
  }

  /** {@return the refusal for a store that has only foreign backups} */
  static RefusedException noneOwn(StoredBackup newest) {
    return Refusals.refused(
        Code.BACKUP_MISSING,
        "The store has no backup with a master of the site file. " + describe(newest),
        "Take one with 'recover backup take'. If those hosts are this cluster's masters, give their names and addresses in the site file; 'peerUrl' takes an address that only etcd uses.");
  }

  /** The members of a backup without a pinned signer are anybody's claim. */
  private static List<EtcdMember> membersOf(StoredBackup stored) {
    return stored.backup().problem().isPresent()
        ? List.of()
        : stored.signed().map(SignatureFile::locatedMembers).orElse(List.of());
  }
}
