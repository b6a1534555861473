package io.clusterrecovery.backup;

import io.clusterrecovery.Hazard;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Printable;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.backup.internal.archive.Contents;
import io.clusterrecovery.backup.internal.archive.Manifest;
import io.clusterrecovery.backup.internal.archive.ScratchFile;
import io.clusterrecovery.backup.internal.setup.EmptyHosts;
import io.clusterrecovery.backup.internal.setup.FirstMasters;
import io.clusterrecovery.etcd.SnapshotSource;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.files.PrivateFolder;
import io.clusterrecovery.internal.shared.host.Reading;
import io.clusterrecovery.internal.shared.plan.FactNames;
import io.clusterrecovery.internal.shared.plan.HazardEntry;
import io.clusterrecovery.internal.shared.plan.PlanEntry.ProvenOrigin;
import io.clusterrecovery.site.ClusterRestore;
import java.lang.ref.Reference;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A backup that was read to its end, and may be restored. The masters' files are in memory. The
 * snapshot is decrypted anew for each plan and step, into a private folder that goes at the step's
 * end.
 *
 * <pre>{@code
 * OpenedBackup backup = ClusterBackups.of(cluster).opener(name).key(key).open();
 * backup.restore().lost("master-0", "master-1", "master-2").masters(first, second, third)
 *     .build().runbook(Path.of("journal")).build().run().orThrow();
 * }</pre>
 *
 * <p>Thread-safe. Usable until it or the cluster's description is closed.
 *
 * <p>On an empty host, files and their folders get their old modes and owners. Older backups lack
 * the folders' modes, and no backup has those of folders behind a link. Other users then lose their
 * access to private keys, kubeconfigs and the encryption configuration, and the user of a unit that
 * needs such a file becomes its owner. The plan lists these files.
 *
 * <p>With kubeadm, the site's {@code join} settings {@code nodeRegistration} and {@code skipPhases:
 * [preflight]} apply to the first host too. kubeadm makes that host's certificates and kubeconfigs
 * from the backup's authorities, and the host becomes a node with the old master's taints.
 */
public final class OpenedBackup implements SnapshotSource, AutoCloseable {

  private final ClusterBackups backups;
  private final FetchedBackup fetched;
  private final FetchedBackup.Ready ready;
  private final Contents contents;
  private final boolean otherHistoryAccepted;
  private @Nullable Boolean foreign;

  OpenedBackup(
      ClusterBackups backups,
      FetchedBackup fetched,
      FetchedBackup.Ready ready,
      boolean otherHistoryAccepted) {
    this.otherHistoryAccepted = otherHistoryAccepted;
    this.backups = backups;
    this.fetched = fetched;
    this.ready = ready;
    this.contents = ready.contents();
  }

  /** {@return the moment that a restore of this backup brings back} */
  public RestorePoint point() {
    return ready.point();
  }

  /**
   * {@return the sentences on a gap, or on a point that is far from the time that was asked for}
   */
  List<String> warnings() {
    return ready.warnings();
  }

  FetchedBackup.Unpacked unpack(PrivateFolder folder, RunContext run) {
    try {
      return fetched.unpack(ready, folder, run);
    } finally {
      // OpenedBackups deletes the file once this object is unreachable.
      Reference.reachabilityFence(this);
    }
  }

  /**
   * {@return a restore of the cluster from this backup} If all masters are lost, the first new
   * master gets the cluster's keys and manifests from the backup; that works with kubeadm and under
   * systemd.
   */
  public ClusterRestore restore() {
    return restoring(ClusterRestore.of(backups.cluster()));
  }

  /** {@return that restore, with this backup as its source} */
  public ClusterRestore restoring(ClusterRestore restore) {
    return restore
        .restoring(restorer -> restorer.from(this))
        .whenNoneIsLeft((masters, hosts) ->
            FirstMasters.of(
                new EmptyHosts(backups.cluster(), contents, fetched.sha256(), masters, hosts)));
  }

  @Override
  public Path open(RunContext run, Plan.Builder plan) {
    Manifest manifest = contents.manifest();
    plan.fact(
        "backup",
        "%s, taken at %s from %s".formatted(fetched.name(), manifest.time(), manifest.member()));
    plan.fact(
        FactNames.SOURCE,
        point().time().isAfter(fetched.stored().backup().time())
            ? "the moment %s, by the backup and its saved changes".formatted(point().time())
            : "the moment %s, by the backup alone".formatted(manifest.time()));
    warnings().forEach(plan::warn);
    if (fetched.stored().backup().problem().isPresent()) {
      plan.forced(Setting.UNSIGNED_BACKUP.toString());
    } else {
      plan.fact("signed by", fetched.stored().signed().orElseThrow().signer());
      plan.add(new ProvenOrigin());
    }
    if (isForeign()) {
      new HazardEntry(
              Hazard.Kind.AVOIDABLE_LOSS,
              fetched.name(),
              BackupOrigins.describe(fetched.stored())
                  + " Go on only if you want the data of those hosts.",
              "use " + Setting.OTHER_HISTORY,
              otherHistoryAccepted)
          .addTo(plan);
    }
    if (manifest.stale()) {
      plan.warn(
          "The backup is possibly stale: %s had no quorum when it was taken."
              .formatted(manifest.member()));
    }
    plan.note(
        "Safety snapshots are encrypted to the backup's key, and their names end with "
            + EncryptedSnapshot.SUFFIX
            + ".");
    PrivateFolder folder = ScratchFile.folder();
    run.atEnd(() -> ScratchFile.remove(folder));
    return unpack(folder, run).snapshot();
  }

  /** The first plan decides this, because the restore replaces the data that tells. */
  private synchronized boolean isForeign() {
    if (foreign == null) {
      StoredBackup stored = fetched.stored();
      Supplier<Stream<StoredBackup>> beside =
          () ->
              Reading.of(() ->
                  Catalog.of(stored.store(), backups.settings().trust(), Instant.now())
                      .own()
                      .toList())
                  .orNote("the other backups")
                  .orElse(List.of())
                  .stream();
      foreign =
          stored.signed().filter(file -> !file.signedMembers().isEmpty()).isPresent()
              && new BackupOrigins(backups.cluster().withPresentMasters(), beside)
                  .isForeign(stored);
    }
    return foreign;
  }

  /** Encrypts the snapshot to the key that has opened this backup, and to the site's recipients. */
  @Override
  public Path protect(Path safetySnapshot) {
    return EncryptedSnapshot.seal(
        safetySnapshot,
        Stream.concat(fetched.key().recipients().stream(), backups.settings().recipients().stream())
            .distinct()
            .toList());
  }

  /** Deletes this machine's copy of the backup. */
  @Override
  public void close() {
    fetched.close();
  }

  @Override
  public String toString() {
    return Printable.line("the backup " + fetched.name());
  }
}
