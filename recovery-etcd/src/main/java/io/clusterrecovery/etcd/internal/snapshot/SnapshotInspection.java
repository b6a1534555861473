package io.clusterrecovery.etcd.internal.snapshot;

import static io.clusterrecovery.internal.shared.failure.Refusals.refused;

import io.clusterrecovery.Code;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.etcd.internal.snapshot.SnapshotWalk.Walked;
import io.clusterrecovery.etcd.internal.storage.BoltFile;
import io.clusterrecovery.etcd.internal.storage.BoltFormatException;
import io.clusterrecovery.etcd.internal.storage.BoltMeta;
import io.clusterrecovery.etcd.internal.storage.BoltSource;
import io.clusterrecovery.etcd.internal.storage.LocalBytes;
import io.clusterrecovery.internal.shared.files.PrivateFolder;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.LongConsumer;

/** The checks that make a file a snapshot. */
public final class SnapshotInspection {
  private static final int TRAILER = 32;
  private static final int BLOCK = 512;
  private static final String NEXT = "Use another snapshot. This one cannot be restored.";

  /** {@code etcdctl snapshot save} writes to that name, and renames the file at its end. */
  private static final String UNFINISHED = ".part";

  private final Path file;
  private final String name;
  private final LongConsumer hashed;
  private final KubernetesTally.ObjectReader reader;

  private SnapshotInspection(Path file, LongConsumer hashed, KubernetesTally.ObjectReader reader) {
    this.reader = reader;
    this.file = file;
    this.name = PrivateFolder.origin(file);
    this.hashed = hashed;
  }

  /**
   * Inspects a file, or the snapshot in a packed file. The caller releases the snapshot.
   *
   * @param hashed is told now and then how many bytes are done
   */
  public static InspectedSnapshot of(Path file, LongConsumer hashed) {
    return run(file, hashed, KubernetesTally::see);
  }

  /** Makes the same checks, but does not parse each object for its time stamps. */
  public static InspectedSnapshot withoutAge(Path file) {
    return run(file, hashed -> {}, KubernetesTally::seeIdentity);
  }

  private static InspectedSnapshot run(
      Path file, LongConsumer hashed, KubernetesTally.ObjectReader reader) {
    SnapshotInspection inspection = new SnapshotInspection(file, hashed, reader);
    inspection.requireRegular();
    try {
      return UnpackedSnapshots.inspect(
          file, plain -> new SnapshotInspection(plain, hashed, reader).unchanged());
    } catch (ClosedByInterruptException e) {
      throw inspection.interrupted(e);
    } catch (IOException e) {
      throw refused(
          Code.SNAPSHOT_UNREADABLE,
          "The snapshot %s cannot be read: %s.".formatted(file, FailureText.of(e, file)),
          "Check the path, and that this user may read the file.",
          e);
    }
  }

  /** Opening a pipe would wait for its other end. */
  private void requireRegular() {
    if (Files.exists(file) && !Files.isRegularFile(file)) {
      throw refused(
          Code.SNAPSHOT_UNREADABLE,
          "The snapshot %s is not a regular file.".formatted(name),
          "Give the path of the snapshot file itself.",
          null);
    }
  }

  /** An inspection counts only if it was the same file from first to last. */
  private InspectedSnapshot unchanged() throws IOException {
    FileState before = FileState.of(file);
    try {
      InspectedSnapshot snapshot = inspect();
      requireUnchanged(before);
      return snapshot;
    } catch (IOException | RefusedException e) {
      requireUnchanged(before);
      throw e;
    }
  }

  private void requireUnchanged(FileState before) throws IOException {
    FileState after = FileState.of(file);
    if (!after.equals(before)) {
      throw refused(
          Code.SNAPSHOT_CHANGED,
          "The snapshot %s changed while the SDK read it: %s became %s."
              .formatted(name, before, after),
          "Wait until no program writes to the file, then run it again. Or use a copy of the file.",
          null);
    }
  }

  private InspectedSnapshot inspect() throws IOException {
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
      BoltSource source = new LocalBytes(channel);
      long size = source.size();
      boolean trailer = hasTrailer(source, size);
      BoltFile bolt = bolt(source, trailer ? size - TRAILER : size);
      CompletableFuture<Walked> walk = Concurrently.start(() -> walk(bolt));
      SnapshotDigests digests = SnapshotDigests.of(source, size, hashed);
      if (trailer && !digests.trailerMatches()) {
        throw refused(
            Code.SNAPSHOT_CORRUPT,
            "The snapshot %s is corrupt: its checksum is %s, but the checksum of its content is %s."
                .formatted(name, digests.trailer(), digests.content()),
            NEXT,
            null);
      }
      Snapshot.Checksum checksum = trailer ? Snapshot.Checksum.MATCHES : Snapshot.Checksum.ABSENT;
      Walked walked = walked(walk);
      return new InspectedSnapshot(
          new Snapshot(file, size, digests.whole(), checksum, walked.contents()),
          walked.clusters(),
          walked.serving(),
          walked.votersKnown());
    }
  }

  private boolean hasTrailer(BoltSource source, long size) throws IOException {
    if (size == 0) {
      throw refused(
          Code.SNAPSHOT_TRUNCATED, "The snapshot %s is empty.".formatted(name), next(), null);
    }
    int rest = (int) (size % BLOCK);
    if (rest != 0 && rest != TRAILER) {
      throw notWhole(source, size);
    }
    return rest == TRAILER;
  }

  private RefusedException notWhole(BoltSource source, long size) throws IOException {
    boolean etcd = size >= BoltMeta.END && BoltFile.hasMagic(source);
    Code code = etcd ? Code.SNAPSHOT_TRUNCATED : Code.SNAPSHOT_NOT_ETCD;
    String found =
        etcd
            ? "The snapshot %s is cut short: it ends within a page or its checksum, after %s bytes."
            : "The file %s is not an etcd snapshot: its %s bytes do not begin like an etcd database.";
    return refused(code, found.formatted(name, size), next(), null);
  }

  /** A database can do with one of its meta pages; a snapshot is written with both. */
  private BoltFile bolt(BoltSource source, long length) throws IOException {
    try {
      BoltFile bolt = BoltFile.open(source, length);
      if (!bolt.damaged().isEmpty()) {
        throw BoltFormatException.corrupt(
            "its %s meta page does not match the checksum".formatted(bolt.damaged().get(0)));
      }
      return bolt;
    } catch (BoltFormatException e) {
      throw damaged(e);
    }
  }

  private Walked walk(BoltFile bolt) {
    try {
      return SnapshotWalk.of(bolt, reader);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Walked walked(CompletableFuture<Walked> walk) throws IOException {
    try {
      return walk.get();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw interrupted(e);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof BoltFormatException damage) {
        throw damaged(damage);
      }
      if (e.getCause() instanceof UncheckedIOException unreadable) {
        throw unreadable.getCause();
      }
      throw new IllegalStateException("the walk over " + name + " failed", e.getCause());
    }
  }

  private RefusedException damaged(BoltFormatException e) {
    return refused(
        e.code(),
        "The snapshot %s cannot be used: %s.".formatted(name, FailureText.of(e, file)),
        next(),
        e);
  }

  private String next() {
    return file.toString().endsWith(UNFINISHED)
        ? "Use another snapshot. The name ends with .part, so this one was never finished."
        : NEXT;
  }

  private RefusedException interrupted(Exception cause) {
    return refused(
        Code.INTERRUPTED,
        "The inspection of %s was interrupted.".formatted(name),
        "Run it again when you are ready.",
        cause);
  }
}
