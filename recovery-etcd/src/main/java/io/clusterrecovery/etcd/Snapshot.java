package io.clusterrecovery.etcd;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Printable;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.StepFailedException;
import io.clusterrecovery.TimedOutException;
import io.clusterrecovery.etcd.internal.client.SnapshotSaving;
import io.clusterrecovery.etcd.internal.snapshot.SnapshotComparison;
import io.clusterrecovery.etcd.internal.snapshot.SnapshotEntries;
import io.clusterrecovery.etcd.internal.snapshot.SnapshotFacts;
import io.clusterrecovery.etcd.internal.snapshot.SnapshotInspection;
import io.clusterrecovery.etcd.internal.snapshot.UnpackedSnapshots;
import io.clusterrecovery.internal.shared.files.PrivateFolder;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * An etcd snapshot file that was inspected and found undamaged: its checksum, if it has one,
 * matches its content, its pages have a valid structure, and its buckets can be read.
 *
 * <p>Source of the format: bbolt's {@code page.go}, {@code meta.go} and {@code tx_check.go}; etcd
 * appends the SHA-256 of the database to it ({@code etcdutl/snapshot/v3_snapshot.go}).
 *
 * @param file where it is; for a packed snapshot, an unpacked copy that exists until {@link
 *     #release()}, or until this program ends
 * @param size its length in bytes, trailer included
 * @param sha256 the digest of the whole file, in lower-case hexadecimal
 * @param checksum whether it carries a trailer
 * @param contents what its database holds
 */
public record Snapshot(
    Path file, long size, String sha256, Checksum checksum, SnapshotContents contents) {

  /** Whether a file carries its own checksum. */
  public enum Checksum {
    /** It does, and it matches every byte: taken by {@code snapshot save}. */
    MATCHES,
    /**
     * It does not, for example because it is a copy of {@code member/snap/db}. Damage inside a
     * value cannot be detected.
     */
    ABSENT
  }

  /**
   * Inspects a snapshot file.
   *
   * <ol>
   *   <li>Opens it read-only.
   *   <li>Checks both meta pages; then, at the same time:
   *   <li>hashes every byte, and compares with the trailer, if there is one;
   *   <li>walks every page of the database: kind, bounds, order of keys, each reached once; and
   *       reads the buckets.
   *   <li>Looks whether the file has changed meanwhile.
   * </ol>
   *
   * <p>Its memory does not grow with the file: less than 64 MiB of heap. Its time does, in
   * proportion; a database of more than 750,000 keys is walked more than once.
   *
   * @param file a file from {@code snapshot save}, or a copy of {@code member/snap/db} of an etcd
   *     that was stopped: that has no trailer, so only its structure can be checked. The file may
   *     be compressed (gzip, zstd, bzip2, xz, lz4), and it may be a tar or zip archive with one
   *     snapshot in it; {@link #release()} deletes the unpacked copy
   * @throws RefusedException if it cannot be read, is over a limit for unpacking, is empty, cut
   *     short, corrupt, no etcd database, or was changed while it was read; or if the thread was
   *     interrupted
   */
  public static Snapshot inspect(Path file) {
    return SnapshotInspection.of(requireNonNull(file, "file"), hashed -> {}).snapshot();
  }

  /**
   * Makes all checks of {@link #inspect}, but leaves the time of the newest change unknown. This is
   * faster if many objects are stored as JSON.
   */
  public static Snapshot inspectWithoutAge(Path file) {
    return SnapshotInspection.withoutAge(requireNonNull(file, "file")).snapshot();
  }

  /**
   * Takes a snapshot of the data of the member at the first endpoint. That works without quorum
   * too.
   *
   * <ol>
   *   <li>Writes it aside, beside the file, with mode 0600, and to disk.
   *   <li>Inspects it: its checksum must match.
   *   <li>Renames it. There is never half a snapshot under the name.
   * </ol>
   *
   * <p>Gives up when no data has arrived for 30 seconds.
   *
   * @param cluster the cluster; its first endpoint sends the snapshot
   * @param file the new file; it must not exist yet
   * @return the snapshot, as inspected
   * @throws RefusedException if the file exists already or cannot be written, or if etcd does not
   *     send a complete snapshot; no file is left behind
   */
  public static Snapshot save(EtcdCluster cluster, Path file) {
    return SnapshotSaving.of(requireNonNull(cluster, "cluster"), requireNonNull(file, "file"));
  }

  /**
   * Compares the objects in two databases, at the newest revision of each. The result shows what
   * you would lose if you restored the first while the cluster is at the second. Both may be files
   * from {@code snapshot save} or copies of a {@code member/snap/db}. Such a copy may lack the
   * newest changes, which are only in etcd's log.
   *
   * <p>Each file is read two times, or more often if it holds more than 390,000 keys; memory does
   * not grow with them, but for the names of {@value SnapshotDiff#MOST_NAMED} objects.
   *
   * @param from the first, as it was inspected
   * @param to the second
   * @throws RefusedException if one of the files has changed since its inspection, or the thread
   *     was interrupted
   */
  public static SnapshotDiff diff(Snapshot from, Snapshot to) {
    return SnapshotComparison.of(requireNonNull(from, "from"), requireNonNull(to, "to"));
  }

  /**
   * Visits each key that exists at the newest revision, once and in no defined order. Memory does
   * not grow with the file.
   *
   * @throws RefusedException if the file can no longer be read, or the thread was interrupted
   */
  public void forEachEntry(Consumer<SnapshotEntry> visitor) {
    new SnapshotEntries(this).visit(Optional.empty(), requireNonNull(visitor, "visitor"));
  }

  /**
   * Visits the keys as {@link #forEachEntry(Consumer)} does, and compares each with another
   * snapshot.
   */
  public void forEachEntry(Snapshot compared, Consumer<SnapshotEntry> visitor) {
    new SnapshotEntries(this).visit(Optional.of(compared), requireNonNull(visitor, "visitor"));
  }

  /**
   * Proves that this snapshot can be restored: restores it into a temporary directory on a host,
   * and starts an etcd with that data there, reachable only from that host. {@link
   * SnapshotRehearsal} has more settings.
   *
   * @param host the host for the rehearsal; its own etcd is not touched, and no files are left
   *     behind
   * @throws RefusedException if the file has changed, or the host has too little space or no
   *     restore tool or etcd; nothing was changed
   * @throws StepFailedException if the restore tool or etcd fails, or if etcd does not serve the
   *     data that was inspected
   * @throws TimedOutException if etcd does not answer in time
   */
  public RehearsalResult rehearse(RemoteHost host) {
    return SnapshotRehearsal.on(host).fromSnapshot(file).build().rehearse();
  }

  /**
   * Deletes the unpacked copy of a packed snapshot, which contains the cluster's Secrets. If you
   * inspected the same file several times, the copy goes with the last release. The file that you
   * gave to {@link #inspect} is never deleted, and a second call does nothing.
   *
   * <p>Afterwards the figures stay valid, but {@link #diff} and {@link #rehearse} need a new
   * inspection.
   */
  public void release() {
    UnpackedSnapshots.release(this);
  }

  /**
   * Deletes the unpacked copies that killed processes of this user have left in the temporary
   * folder. The first inspection in a process does this too.
   */
  public static void removeAbandonedCopies() {
    PrivateFolder.removeAbandoned();
  }

  /** {@return the members of the cluster that the snapshot was taken from} */
  public List<EtcdMember> members() {
    return contents.members();
  }

  @Override
  public String toString() {
    return Printable.line(SnapshotFacts.phrase(this));
  }
}
